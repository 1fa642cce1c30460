package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FingerprintTest {

    private static final String CHECKS = "tests/src/main/java/gossipkit/tests/";
    private static final String RESOURCES = "tests/src/main/resources/gossipkit/tests/";
    private static final String VOCABULARY = "exercise/src/main/java/gossipkit/";

    @TempDir
    private Path root;

    /** Two labs, of which waves uses the vocabulary of tides. */
    @BeforeEach
    void writeSources() {
        write("tests/src/main/resources/gossipkit/tests/tides/lab.yaml", "");
        write("tests/src/main/resources/gossipkit/tests/waves/lab.yaml", "");
        write(CHECKS + "tides/Ebb.java", "class Ebb {\n}\n");
        write(CHECKS + "waves/Surf.java", "import gossipkit.tides.Level; class Surf { Level level; }");
        write(
                CHECKS + "tides/Chart.java",
                "class Chart { gossipkit.tests.simulation.Settings of = f(\"coast.svg\"); }");
        write(CHECKS + "simulation/Settings.java", "package gossipkit.tests.simulation; class Settings { Unit unit; }");
    }

    @Test
    void anotherJunitChangesTheGraderButNotTheChecks() {
        write("pom.xml", "<junit.version>6.1.3</junit.version>");
        Map<String, String> before = SourceHashes.of(root);

        write("pom.xml", "<junit.version>6.2.0</junit.version>");

        assertThat(SourceHashes.of(root))
                .doesNotContainEntry("tides", before.get("tides"))
                .containsEntry("tides.checks", before.get("tides.checks"));
    }

    @ParameterizedTest
    @CsvSource({
        CHECKS + "tides/Ebb.java, tides tides.checks tides.shown",
        CHECKS + "tides/hidden/Flood.java, tides tides.checks",
        CHECKS + "tides/viva/Scene.java, ''",
        CHECKS + "tides/debrief/LabExperiments.java, ''",
        CHECKS + "tides/simulation/Harbour.java, ''",
        CHECKS + "tides/package-info.java, ''",
        CHECKS + "Experiments.java, ''",
        CHECKS + "simulation/Picture.java, ''",
        CHECKS + "simulation/Settings.java, tides tides.checks tides.shown waves waves.checks waves.shown",
        CHECKS + "simulation/Unit.java, tides tides.checks tides.shown waves waves.checks waves.shown",
        RESOURCES + "tides/NOTES.md, ''",
        RESOURCES + "tides/moon.png, ''",
        RESOURCES + "tides/coast.svg, tides tides.checks tides.shown",
        RESOURCES + "tides/table.csv, tides tides.checks tides.shown",
        CHECKS + "Check.java, tides tides.checks tides.shown waves waves.checks waves.shown",
        VOCABULARY + "tides/Level.java, tides tides.checks tides.shown waves waves.checks waves.shown",
        VOCABULARY + "waves/Height.java, waves waves.checks waves.shown",
        VOCABULARY + "exercise/tides/Starter.java, ''",
        "grading/core/src/main/java/gossipkit/grading/core/Rubric.java, tides tides.shown waves waves.shown",
        "grading/remote/src/main/java/gossipkit/grading/remote/Host.java, tides tides.shown waves waves.shown",
        "grading/report/src/main/java/gossipkit/grading/report/Page.java, ''",
        "pom.xml, tides tides.checks tides.shown waves waves.checks waves.shown"
    })
    void anEditChangesTheHashesOfTheLabsThatItCanAffect(String file, String affected) {
        Map<String, String> before = SourceHashes.of(root);

        write(file, "<jqwik.version>2</jqwik.version>");

        Map<String, String> after = SourceHashes.of(root);
        assertThat(String.join(
                        " ",
                        before.keySet().stream()
                                .filter(key -> !before.get(key).equals(after.get(key)))
                                .toList()))
                .isEqualTo(affected);
    }

    @Test
    @Tag("ci")
    void aNewCheckOfOneRealLabLeavesAnUnrelatedLabAlone(@TempDir Path copy) throws IOException {
        for (String module : List.of("exercise", "tests", "grading/remote", "grading/core")) {
            String sources = module + "/src/main";
            CodeSources.write(CodeSources.contents(Checkout.path(sources), any -> true), copy.resolve(sources));
        }
        Map<String, String> before = SourceHashes.of(copy);

        Files.writeString(
                copy.resolve("tests/src/main/java/gossipkit/tests/seal/NewChecks.java"), "class NewChecks {}");

        assertThat(SourceHashes.of(copy))
                .containsEntry("versions", before.get("versions"))
                .doesNotContainEntry("seal", before.get("seal"));
    }

    @Test
    void commentsAndLayoutMakeNoDifference() {
        write(RESOURCES + "purity/allowed.txt", "java.util.List\n");
        write(RESOURCES + "tides/ports.yaml", "ports: [a, b]\n");
        Map<String, String> before = SourceHashes.of(root);

        write(CHECKS + "tides/Ebb.java", "/** Falls. */\r\nclass   Ebb{ // slowly\r\n}");
        write(RESOURCES + "purity/allowed.txt", "# Why.\r\n\r\njava.util.List\r\n");
        write(RESOURCES + "tides/ports.yaml", "# Why.\nports:   [a,\n  b]\n");

        assertThat(SourceHashes.of(root)).isEqualTo(before);
    }

    @Test
    void aPackageThatOnlyACommentNamesIsNoDependency() {
        write(CHECKS + "tides/Ebb.java", "import gossipkit.waves.Height; /** See {@link Height}. */ class Ebb {}");
        String before = SourceHashes.of(root).get("tides");

        write(VOCABULARY + "waves/Height.java", "class Height {}");

        assertThat(SourceHashes.of(root)).containsEntry("tides", before);
    }

    @Test
    void theLinesOfAJunitTestCountBecauseReportsNameThem() {
        String test = "import org.junit.jupiter.api.Test; class EbbTest { @Test void falls() {} }";
        write(CHECKS + "tides/EbbTest.java", test);
        String before = SourceHashes.of(root).get("tides");

        write(CHECKS + "tides/EbbTest.java", "\n" + test);

        assertThat(SourceHashes.of(root).get("tides")).isNotEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id: sets | id:   'sets' # a comment | false | false",
                "title: A set | title: One set | false | false",
                "C3: merge keeps | C3: merge must keep | false | true",
                "Sum both maps anew | Add both maps anew | false | true",
                "says: no add is lost | says: each add stays | false | true",
                "passMark: 70 | passMark: 60 | true | false",
                "points: 15 | points: 16 | true | false",
                "essential: the-second-delta-comes-first | essential: a-gap-stays-open | true | true",
                "queries: [elements, | queries: [ | true | true"
            })
    void anEditOfACardCountsForThoseWhoDependOnIt(String text, String edited, boolean grade, boolean keptReport) {
        String card = Resource.text(Labs.class, "/gossipkit/tests/sets/lab.yaml");
        CardNode before = CardNode.read("card", card);
        CardNode after = CardNode.read("card", card.replace(text, edited));

        assertThat(card).contains(text);
        assertThat(!Fingerprint.hash(before, Fingerprint.PROSE).equals(Fingerprint.hash(after, Fingerprint.PROSE)))
                .isEqualTo(grade);
        assertThat(!Fingerprint.hash(before, Fingerprint.MARKING).equals(Fingerprint.hash(after, Fingerprint.MARKING)))
                .isEqualTo(keptReport);
    }

    @Test
    void theBuildHasStoredTheHashesOfTheSources() {
        Map<String, String> hashes = SourceHashes.of(Checkout.KIT.root());

        assertThat(Fingerprint.resourceFor(List.of(Labs.flagship()), true))
                .isEqualTo("swim=" + hashes.get("swim") + "\n");
        assertThat(Fingerprint.resourceFor(List.of(Labs.flagship()), false))
                .isEqualTo("swim=" + hashes.get("swim.shown") + "\n");
    }

    @Test
    void eachLabHasItsOwn() {
        assertThat(Labs.all().stream().map(Fingerprint::of))
                .doesNotHaveDuplicates()
                .allMatch(fingerprint -> fingerprint.matches("[0-9a-f]{12}"));
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(root.resolve(file), text);
    }
}
