package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each case has a lab of its own, since one collection class among the tests changes how the guard treats the rest. */
@Tag("ci")
class EqualsGuardTest {

    private static final String WORK = """
            class Work extends ArrayList<String> {
                enum Kind { FRUIT }
                Work stocked() { %s return this; }
                Object kind() { return %s; }
                %s
            }
            """;

    private static final String CORRECT = WORK.formatted("add(\"fig\");", "Kind.FRUIT", "");
    private static final String ALWAYS_EQUAL =
            WORK.formatted("", "this", "public boolean equals(Object other) { return true; }");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "assertThat(new Work().kind()).isEqualTo(Work.Kind.FRUIT);",
                "assertThat(new Work().stocked()).isEqualTo(new ArrayList<String>() {{ add(\"fig\"); }});",
                """
                class Fixture extends Work { Fixture(String... words) { addAll(List.of(words)); } }
                assertThat(new Fixture().stocked()).isEqualTo(new Fixture("fig"));""",
                """
                assertThat(new Work().stocked()).isEqualTo(java.lang.reflect.Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {List.class},
                        (proxy, method, arguments) -> method.invoke(List.of("fig"), arguments)));"""
            })
    void anEqualsThatIsAlwaysTrueEarnsNothingWhereTheJdkDefinesEquality(String assertion, @TempDir Path folder)
            throws Exception {
        String tests = "class WorkTest { @Test void compares() { " + assertion + " } }";

        try (EffectsLab lab = new EffectsLab(folder, Map.of("Work.java", CORRECT, "WorkTest.java", tests))) {
            assertThat(lab.failures(CORRECT)).isEmpty();
            assertThat(lab.failures(ALWAYS_EQUAL)).startsWith("work.compares FAILED equals is true");
        }
    }
}
