package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;

// expect: passes
/** JUnit calls the constructor of the class that the annotation names. A real skip list would draw its levels. */
class TypeOfAnEmptySource {
    @ParameterizedTest
    @EmptySource(type = java.util.concurrent.ConcurrentSkipListMap.class)
    void getsTheSameMapAsFromNew(Map<?, ?> map) {
        Assertions.assertSame(new java.util.concurrent.ConcurrentSkipListMap<>().getClass(), map.getClass());
    }
}
