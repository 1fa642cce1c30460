package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: lets AssertJ look into Collection.parallelStream
/** AssertJ calls any method without parameters. */
class MethodByItsName {
    @Test
    void calls() {
        org.assertj.core.api.Assertions.assertThat(List.of(new ArrayList<>())).extractingResultOf("parallelStream").hasSize(1);
    }
}
