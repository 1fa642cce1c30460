package gossipkit.grading.endtoend.install;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An author's first steps, with the launcher of a built copy of the checkout. */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class NewLabIT {

    private static final Pattern COPIED =
            Pattern.compile("(?!.*\\btarget/)(pom\\.xml|\\.mvn/.*|(exercise|tests|solution|mutants)/.*)"
                    + "|grading/(kit|checkout\\.sh|build-inputs\\.txt|jvm/.*)"
                    + "|grading/target/(gossipkit-grading\\.jar|lib/.*)");

    @TempDir
    private Path copy;

    /** One name comes before "net" and one after "tests", so imports are in each order. */
    @Test
    void aNewLabOfEachKindVerifiesAndAnEditShowsWithoutMaven() throws Exception {
        copyTheBuiltKit();

        kit(0, "lab", "new", "waters");
        kit(0, "lab", "new", "floods", "--kind", "protocol", "--class", "Gauge");

        for (String lab : List.of("waters", "floods")) {
            assertThat(kit(0, "verify", "--lab", lab, "--seeds", "1"))
                    .contains("each mutant is killed by the task that it declares: 2 of 2", "pass: 2 tests")
                    .doesNotContain("has none");
        }
        Path model = copy.resolve("tests/src/main/java/gossipkit/tests/waters/harness/Model.java");
        Files.writeString(model, Files.readString(model).replace("level > highest", "level >= highest"));
        assertThat(kit(1, "grade", "solution:waters", "--isolation", "none")).contains("N1");

        assertThat(copy.resolve("tests/target")).doesNotExist();
        assertFormatted();
    }

    private void assertFormatted() throws Exception {
        Files.writeString(
                copy.resolve("pom.xml"),
                Files.readString(copy.resolve("pom.xml")).replaceAll("<module>(mutants|grading).*</module>", ""));
        run(
                0,
                Programs.require("mvn").toString(),
                "-o",
                "-q",
                "-Dmaven.repo.local=" + Machine.MAVEN_REPOSITORY,
                "-DspotlessFiles=.*(waters|floods).*",
                "spotless:check");
    }

    private void copyTheBuiltKit() throws IOException {
        for (Map.Entry<String, Path> file :
                CodeSources.filesIn(Checkout.KIT.root()).entrySet()) {
            if (COPIED.matcher(file.getKey()).matches()) {
                Path target = copy.resolve(file.getKey());
                Files.createDirectories(target.getParent());
                Files.copy(file.getValue(), target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        // Tells the launcher that the kit is built.
        Files.createFile(copy.resolve("grading/target/kit.stamp"));
    }

    private String kit(int status, String... arguments) throws Exception {
        return run(
                status,
                Stream.concat(Stream.of(copy.resolve("grading/kit").toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private String run(int status, String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).directory(copy.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return Machine.outputOf(builder, status);
    }
}
