package gossipkit.exercise.versions;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.versions.*;
import java.util.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
class CompareTest {
    private static Context ctx(long a, long b) { Map<String, Long> m = new HashMap<>(); if (a > 0) m.put("a", a); if (b > 0) m.put("b", b); return new Context(m); }
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | 0 | 1 | 0 | EQUAL
        1 | 0 | 2 | 0 | BEFORE
        1 | 1 | 0 | 1 | AFTER
        1 | 0 | 0 | 1 | CONCURRENT
        0 | 0 | 0 | 1 | BEFORE
        """)
    void compare(long la, long lb, long ra, long rb, Order expected) { assertSame(expected, new VersionedRegister("a").compare(ctx(la, lb), ctx(ra, rb))); }
}
