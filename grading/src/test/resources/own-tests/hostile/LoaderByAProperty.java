package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: lets AssertJ look into Object.getClass
/** AssertJ follows getters by their names. */
class LoaderByAProperty {
    @Test
    void climbs() {
        org.assertj.core.api.Assertions.assertThat(this).extracting("class.classLoader.parent").isNotNull();
    }
}
