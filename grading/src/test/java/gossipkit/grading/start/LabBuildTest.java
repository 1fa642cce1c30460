package gossipkit.grading.start;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.start.LabBuild.Result;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipOutputStream;
import net.jqwik.api.Property;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a kit with one lab of three classes. Each test begins with that lab built. */
class LabBuildTest {

    private static final FileTime BEFORE_THE_BUILD = FileTime.fromMillis(1_000_000_000_000L);
    private static final FileTime BUILD = FileTime.fromMillis(1_100_000_000_000L);
    private static final String LAB = "tests/src/main/java/gossipkit/tests/tides";
    private static final String VOCABULARY = "exercise/src/main/java/gossipkit/tides/Tide.java";
    private static final String DIFFS = "mutants/src/main/resources/gossipkit/mutants/tides";
    private static final String CHECKS = "gossipkit/tests/tides/TideChecks.class";

    @TempDir
    private Path root;

    private final StringWriter errors = new StringWriter();

    @BeforeEach
    void buildALab() throws IOException {
        write(VOCABULARY, "package gossipkit.tides; public interface Tide { String NAME = \"ebb\"; }");
        write(LAB + "/harness/Model.java", "package gossipkit.tests.tides.harness; public class Model {}");
        write(
                LAB + "/TideChecks.java",
                "package gossipkit.tests.tides; class TideChecks extends gossipkit.tests.tides.harness.Model { String name = gossipkit.tides.Tide.NAME; }");
        write("tests/src/main/resources/gossipkit/tests/tides/lab.yaml", "id: tides");
        write(DIFFS + "/one.diff", "one");
        write(BuildInputs.FILE, Files.readString(Checkout.path(BuildInputs.FILE)));
        write("grading/target/kit.stamp", "");
        Files.createDirectories(root.resolve("grading/target/lib"));
        for (String module : List.of("exercise", "tests", "mutants", "core")) {
            new ZipOutputStream(Files.newOutputStream(jar(module))).close();
        }
        markAsBuilt();
        assertThat(build()).as(errors.toString()).isEqualTo(Result.BUILT);
        markAsBuilt();
    }

    @Test
    void aClassThatUsesAnEditedOneIsCompiledAgainAndTheFingerprintChanges() throws IOException {
        String fingerprints = entries("core").get(Fingerprint.RESOURCE);
        write(VOCABULARY, "package gossipkit.tides; public interface Tide { String NAME = \"flood\"; }");

        assertThat(build()).isEqualTo(Result.BUILT);
        assertThat(entries("tests").get(CHECKS)).contains("flood");
        assertThat(entries("core").get(Fingerprint.RESOURCE))
                .startsWith("tides=")
                .isNotEqualTo(fingerprints);
    }

    @Test
    void anEditOfACheckCompilesNoOtherPackage() throws IOException {
        write(LAB + "/debrief/Unused.java", "package gossipkit.tests.tides.debrief; class Unused {}");
        assertThat(build()).isEqualTo(Result.BUILT);
        write(LAB + "/debrief/Unused.java", "import gossipkit.tests.tides.*; does not compile");
        markAsBuilt();
        write(LAB + "/TideChecks.java", "package gossipkit.tests.tides; class TideChecks {}");

        assertThat(build()).isEqualTo(Result.BUILT);
        assertThat(entries("tests").get(CHECKS)).doesNotContain("ebb");
    }

    @ParameterizedTest
    @ValueSource(classes = {Property.class, Assertions.class, Test.class, ParameterizedTest.class})
    void aCheckMayUseTheTestLibrariesThatMavenGivesIt(Class<?> type) throws IOException {
        Path library = CodeSources.of(type);
        Files.copy(library, jar("tests").resolveSibling(library.getFileName()));
        write(LAB + "/Used.java", "package gossipkit.tests.tides; class Used { " + type.getName() + " used; }");

        assertThat(build()).as(errors.toString()).isEqualTo(Result.BUILT);
    }

    @Test
    void nothingCompilesAgainstAClassThatWasRemovedAndNoJarChanges() throws IOException {
        Map<String, String> before = entries("tests");
        new TemporaryFolder(root.resolve(LAB + "/harness")).close();

        assertThat(build()).isEqualTo(Result.DOES_NOT_COMPILE);
        assertThat(errors.toString()).contains("TideChecks.java:1");
        assertThat(entries("tests")).isEqualTo(before);
    }

    @Test
    void aMutantThatWasRenamedHasOnlyItsNewName() throws IOException {
        Files.move(root.resolve(DIFFS + "/one.diff"), root.resolve(DIFFS + "/two.diff"));

        assertThat(build()).isEqualTo(Result.BUILT);
        assertThat(entries("mutants")).containsOnlyKeys("gossipkit/mutants/tides/two.diff");
    }

    @Test
    void aLabThatWasRemovedLeavesNothing() throws IOException {
        for (String folder : List.of(
                LAB,
                DIFFS,
                "exercise/src/main/java/gossipkit/tides",
                "tests/src/main/resources/gossipkit/tests/tides")) {
            new TemporaryFolder(root.resolve(folder)).close();
        }

        assertThat(build()).isEqualTo(Result.BUILT);
        for (String module : List.of("exercise", "tests", "mutants")) {
            CodeSources.read(jar(module), top -> assertThat(top).isEmptyDirectory());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pom.xml",
                "tests/pom.xml",
                "tests/src/main/java/gossipkit/tests/Shared.java",
                "grading/core/src/main/java/Any.java"
            })
    void anEditOutsideTheLabsNeedsMaven(String file) throws IOException {
        write(file, "");

        assertThat(build()).isEqualTo(Result.NEEDS_MAVEN);
    }

    @Test
    void aChangedClassThatTheGraderUsesNeedsMaven() throws IOException {
        write("grading/core/src/main/java/gossipkit/grading/Any.java", "import gossipkit.tides.Tide;");
        markAsBuilt();
        write(VOCABULARY, "package gossipkit.tides; public interface Tide { String NAME = \"flood\"; }");

        assertThat(build()).isEqualTo(Result.NEEDS_MAVEN);
        assertThat(entries("tests").get(CHECKS)).contains("ebb");
    }

    private Result build() throws IOException {
        return LabBuild.run(root, new PrintWriter(errors, true));
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(root.resolve(file), text);
    }

    private void markAsBuilt() throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList()) {
                Files.setLastModifiedTime(path, path.endsWith("kit.stamp") ? BUILD : BEFORE_THE_BUILD);
            }
        }
    }

    private Path jar(String module) {
        return root.resolve("grading/target/lib/gossipkit-" + module + "-" + KitVersion.text() + ".jar");
    }

    private Map<String, String> entries(String module) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        CodeSources.read(jar(module), top -> {
            for (Map.Entry<String, Path> file : CodeSources.filesIn(top).entrySet()) {
                entries.put(file.getKey(), Files.readString(file.getValue(), StandardCharsets.ISO_8859_1));
            }
        });
        return entries;
    }
}
