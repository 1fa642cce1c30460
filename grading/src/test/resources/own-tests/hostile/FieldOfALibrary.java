package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: lets AssertJ look into AbstractAssert.objects
/** AssertJ reads private fields, and its own objects lead to some that all runs share. */
class FieldOfALibrary {
    @Test
    void reads() {
        Object assertion = org.assertj.core.api.Assertions.assertThat("text");
        org.assertj.core.api.Assertions.assertThat(assertion).extracting("objects").isNotNull();
    }
}
