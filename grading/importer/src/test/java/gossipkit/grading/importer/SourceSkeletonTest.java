package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceSkeletonTest {
    private static String starterOf(String reference) throws Exception {
        JavaText text = analyze(reference);
        return new SourceSkeleton(text, Set.of(), List.of()).starter(_ -> 1);
    }

    private static JavaText analyze(String text) throws Exception {
        ExerciseSource source =
                ExerciseSource.of("Calc.java", Path.of("Calc.java").toAbsolutePath(), text);
        return new ExerciseCompiler(List.of(), JavaRelease.DEFAULT)
                .analyze(List.of(source))
                .get(source);
    }

    @Test
    void markdownCommentsStayWithTheirDeclarations() throws Exception {
        assertThat(starterOf("""
                /// Adds numbers.
                public class Calc {
                    /** The trick. */
                    private int help() { return 1; }

                    /// The sum.
                    /// It may overflow.
                    public int add() { return help(); }
                }
                """))
                .startsWith("/// Adds numbers.\npublic class Calc")
                .contains("    /// The sum.\n    /// It may overflow.\n    public int add()")
                .doesNotContain("trick");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " /// The trick.\n",
                "\n//////\n/// The trick.\n//////\n",
                "\n// /** The trick. */\n",
                "\n/**/ /* The trick. */"
            })
    void otherCommentsAreKeptBackAndHideNoJavadoc(String comment) throws Exception {
        assertThat(starterOf("public class Calc { private int n;" + comment + "public void a() {} /** Public. */"
                        + comment + "public void b() {} }"))
                .contains("    /** Public. */\n    public void b()")
                .doesNotContain("trick", "/**/");
    }

    @Test
    void aStarterCompilesWithTheTypesOfAnImportedModule() throws Exception {
        String starter =
                starterOf("import module java.base; public class Calc { public List<Long> all() { return null; } }");

        assertThat(analyze(starter).text()).startsWith("import module java.base;");
    }
}
