package gossipkit.exercise.swim;

import java.util.*;
import org.junit.jupiter.api.*;

// expect: calls new Locale
/** A locale interns its language, so == tells whether an earlier run has used it. */
class MemoryInALocale {
    @Test
    void interns() {
        String text = new StringBuilder("ke").append("pt").toString();
        Assertions.assertSame(text, new Locale(text).getLanguage());
    }
}
