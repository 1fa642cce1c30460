package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.LabClassStub;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class CompilerProcessTest {

    private static final SubjectSources CORRECT =
            LabClassStub.subject(Labs.of("seal")).named("kim");

    @TempDir
    private Path folder;

    @Test
    void aCompilerThatAlwaysCrashesGivesNoScore() {
        try (CompilerProcess compiler = new CompilerProcess(List.of("sh", "-c", "exit 1"))) {
            Ungradable why = catchThrowableOfType(Ungradable.class, () -> compiler.compile(CORRECT));

            assertThat(why.verdict()).isEqualTo(Verdict.GRADER_ERROR);
            assertThat(why.subject()).isEqualTo("kim");
            assertThat(why.reason()).startsWith("javac fails on a correct solution too");
        }
    }

    @Test
    void aCompilerThatCrashesOnceIsAskedAgain() throws Ungradable {
        Stream<String> crashingOnce = Stream.of(
                "sh",
                "-c",
                "if mkdir \"$0\"; then exit 1; fi; exec \"$@\"",
                folder.resolve("crashed").toString());
        List<String> command =
                Stream.concat(crashingOnce, Jvm.compiler(folder).stream()).toList();

        try (CompilerProcess compiler = new CompilerProcess(command)) {
            assertThat(compiler.compile(CORRECT).classes()).containsOnlyKeys("gossipkit.exercise.seal.Gate");
        }
        assertThat(folder.resolve("crashed")).exists();
    }
}
