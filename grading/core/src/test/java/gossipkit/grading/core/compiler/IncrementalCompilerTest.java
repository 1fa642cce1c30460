package gossipkit.grading.core.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncrementalCompilerTest {

    private static final String PACKAGE = "package gossipkit.exercise.swim;\n";
    private static final String CALLER = PACKAGE + "public class GossipProtocol { long a = Rate.MAX + Rate.of(1); }";
    private static final String CALLED =
            PACKAGE + "class Rate { static final int MAX = 3; static long of(long n) { return n; } }";

    @ParameterizedTest
    @CsvSource({"return n;, return -n;", "return n; }, return zero(); } private static int zero() { return 0; }"})
    void anEditThatNoOtherFileSeesGivesTheClassesOfAWholeCompilation(String from, String to) throws Ungradable {
        SubjectSources edited = sources(CALLED.replace(from, to));

        assertThat(compile(edited).orElseThrow().classes())
                .containsExactlyEntriesOf(new SubjectCompiler().compile(edited).classes());
    }

    @ParameterizedTest
    @CsvSource({
        "MAX = 3, MAX = 4",
        "long n, int n",
        "static long of, static long of(int n) { return 0; } static long of",
        "static long of, private static long of",
        "return n;, return unknown;"
    })
    void anyOtherEditIsLeftToAWholeCompilation(String from, String to) throws Ungradable {
        assertThat(compile(sources(CALLED.replace(from, to)))).isEmpty();
    }

    private static Optional<CompiledSubject> compile(SubjectSources edited) throws Ungradable {
        return IncrementalCompiler.of(sources(CALLED)).orElseThrow().compile(edited);
    }

    private static SubjectSources sources(String called) {
        return new SubjectSources(
                "it", Swim.LAB, new TreeMap<>(Map.of("GossipProtocol.java", CALLER, "Rate.java", called)));
    }
}
