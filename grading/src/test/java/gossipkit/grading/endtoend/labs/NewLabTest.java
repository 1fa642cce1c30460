package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.instructor.authoring.LabTemplate;
import gossipkit.grading.instructor.authoring.NewLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The names and files of a new lab. {@code NewLabIT} builds and verifies one of each kind. */
class NewLabTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "swim",
                "net",
                "protocol",
                "docs",
                "grading",
                "all",
                "hidden",
                "class",
                "null",
                "Water",
                "two words",
                "../x",
                ""
            })
    void aNameThatIsTakenOrNoNameIsRefused(String name) {
        assertThatThrownBy(() -> new NewLab(Checkout.KIT.root(), name, Optional.empty(), LabTemplate.DATA))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining('"' + name + '"');
    }

    @ParameterizedTest
    @CsvSource({
        "gauge, begins with a capital",
        "Gauge.java, ASCII letters",
        "Record, java.lang.Record",
        "Waters, interface",
        "Level, another type",
        "Address, another type",
        "List, another type",
        "Gate, the lab seal",
        "GaugeTest, ends with Test"
    })
    void aClassNameThatClashesIsRefused(String className, String reason) {
        assertThatThrownBy(() -> new NewLab(folder, "waters", Optional.of(className), LabTemplate.PROTOCOL))
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll(className, reason, "--class");
    }

    @ParameterizedTest
    @CsvSource({
        "waters, Waters",
        "example, ExampleApi",
        "string, StringApi",
        "model, ModelApi",
        "experiment, ExperimentApi"
    })
    void theInterfaceAvoidsTheNamesOfOtherTypes(String lab, String name) {
        assertThat(new NewLab(folder, lab, Optional.empty(), LabTemplate.DATA).write())
                .contains("exercise/src/main/java/gossipkit/" + lab + "/" + name + ".java");
    }

    @ParameterizedTest
    @EnumSource
    void onlyCardInstructionsImplementationsAndDiffsNameTheClass(LabTemplate kind) {
        Set<String> files = new NewLab(folder, "waters", Optional.of("Gauge"), kind).write();

        assertThat(files).noneMatch(file -> file.startsWith("grading/") || file.endsWith("pom.xml"));
        assertThat(files)
                .filteredOn(file -> TextFile.read(folder.resolve(file)).contains("Gauge"))
                .isNotEmpty()
                .allMatch(file -> file.matches(".*/(Gauge\\.java|lab\\.yaml|README\\.md|[\\w-]+\\.diff)"));
    }

    @Test
    void nothingIsLeftIfAFileCannotBeWritten() throws IOException {
        Path obstacle = Files.createFile(folder.resolve("tests"));

        assertThatThrownBy(new NewLab(folder, "waters", Optional.empty(), LabTemplate.DATA)::write)
                .isInstanceOf(UsageError.class)
                .hasMessageEndingWith("nothing was written");
        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).containsExactly(obstacle);
        }
    }

    @Test
    void anUnknownKindGetsTheListOfKinds() {
        assertThatThrownBy(() -> LabTemplate.ofKind("cluster")).hasMessageContaining("data or protocol");
    }
}
