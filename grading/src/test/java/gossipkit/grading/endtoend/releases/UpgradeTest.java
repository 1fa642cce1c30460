package gossipkit.grading.endtoend.releases;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.compat.LegacyLocation;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kit upgrade} on files that an instructor and a learner wrote for the first release. */
@Tag("slow")
class UpgradeTest {

    private static final String HIDDEN = "tests/src/main/java/gossipkit/tests/swim/hidden/GoodbyeChecks.java";
    private static final String MUTANTS = "mutants/src/main/resources/gossipkit/mutants/";
    private static final String OWN_TEST = "exercise/src/test/java/gossipkit/exercise/swim/PingTest.java";

    @TempDir
    private Path temporary;

    private Path kit;

    @BeforeEach
    void makeAKit() throws IOException {
        kit = temporary.toRealPath();
        Files.createDirectories(kit.resolve("grading"));
        Files.createDirectories(kit.resolve("exercise"));
    }

    @Test
    void filesMoveAndCompileAndEachChangeIsShown() throws Exception {
        copy(Release.FIRST.file("edited"), kit);
        copy(Checkout.KIT.solution(Swim.LAB), new KitFolder(kit).solution(Swim.LAB));
        Files.copy(
                Checkout.KIT.root().resolve("exercise/swim/quiz.txt"),
                Files.createDirectories(kit.resolve("exercise/swim")).resolve("quiz.txt"));

        String shown = KitRun.of("upgrade", kit).ending(0);

        assertThat(shown)
                .contains(
                        "GoodbyeChecks.java -> ", "- @Checks(Item.LEAVE)", "+ @Checks(\"leave\")", "6 files upgraded.")
                .contains("- import gossipkit.swim.Address;", "+ import gossipkit.net.Address;");
        assertThat(kit.resolve(MUTANTS + "swim/one-address.diff")).content().contains("gossipkit.net.Address");
        assertThat(kit.resolve("mutants/variants/swim/mine/Peers.java"))
                .content()
                .contains("gossipkit.net.Address");
        assertThat(kit.resolve("exercise/swim/scenarios/lecture.yaml")).exists();
        assertThat(kit.resolve("exercise/swim/quiz.txt")).content().contains("1: c");
        assertThat(notices()).isEmpty();
        assertThat(KitRun.of("upgrade", kit).ending(0)).isEqualToIgnoringNewLines("Nothing to upgrade.");
        assertUpgradedFilesWork();
    }

    private void assertUpgradedFilesWork() throws Exception {
        Path classes = Files.createDirectory(kit.resolve("target"));
        String[] arguments = Stream.of("-proc:none", "-d", classes, kit.resolve(HIDDEN), kit.resolve(OWN_TEST))
                .map(Object::toString)
                .toArray(String[]::new);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            Class<?> hidden = loader.loadClass("gossipkit.tests.swim.hidden.GoodbyeChecks");
            CheckInfo check = new CheckCatalogue(Swim.LAB, List.of(), List.of(hidden))
                    .checks()
                    .get(0);
            assertThat(check.id()).isEqualTo("leave.a-second-goodbye-is-silent");
            assertThat(check.essential()).isTrue();
            assertThat(check.hints()).hasSize(3).last().asString().contains("(L1)");
        }
    }

    @Test
    void checksInAnOldPackageStopEveryCommandAndOtherFilesGetANotice() throws IOException {
        copy(Release.FIRST.file("edited"), kit);

        assertThatThrownBy(this::notices)
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll("GoodbyeChecks.java", "would not run", "grading/kit upgrade");
        KitRun.of("upgrade", kit.resolve("tests")).ending(0);
        assertThat(String.join("\n", notices()))
                .contains("one-address.diff is in an old folder", "Peers.java", "quiz.txt");
    }

    @Test
    void aDryRunChangesNothing() throws IOException {
        copy(Release.FIRST.file("edited"), kit);
        List<String> before = contents();

        assertThat(KitRun.of("upgrade", "--dry-run", kit).ending(0)).contains("6 files would change");
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    @Tag("exhaustive")
    void thisKitNeedsNoUpgrade() {
        assertThat(KitRun.of("upgrade", "--dry-run").ending(0)).isEqualToIgnoringNewLines("Nothing to upgrade.");
    }

    @Test
    void whatItCannotDoIsNamedAndNothingIsOverwritten() {
        OutputFolder.writeFile(kit.resolve("exercise/quiz.txt"), "1: a");
        OutputFolder.writeFile(kit.resolve("exercise/swim/quiz.txt"), "1: b");
        OutputFolder.writeFile(kit.resolve(OWN_TEST), """
                package gossipkit.exercise.swim;
                import gossipkit.swim.Address;
                class PingTest { int fanout = gossipkit.sim.SimulationSettings.of(2, 1).config().fanout(); }
                """);

        assertThat(KitRun.of("upgrade", kit).ending(1))
                .contains("Left to do by hand:", "where there is a different file", "PingTest.java, line 3: ");
        assertThat(kit.resolve("exercise/quiz.txt")).hasContent("1: a");
        assertThat(kit.resolve("exercise/swim/quiz.txt")).hasContent("1: b");
        assertThat(KitRun.of("upgrade", kit.resolve("absent")).ending(2)).contains("there is no file or folder");
    }

    @Test
    void encodingsAndLineEndsStay() throws IOException {
        String source =
                "package gossipkit.exercise.swim;\r\nimport gossipkit.%s.Address; // Zo\u00eb\r\nclass A {}\r\n";
        Path file = Files.createDirectories(kit.resolve(OWN_TEST).getParent()).resolve("A.java");
        for (Charset charset : List.of(ISO_8859_1, UTF_16)) {
            Files.writeString(file, source.formatted("swim"), charset);

            KitRun.of("upgrade", file);

            assertThat(file).hasBinaryContent(source.formatted("net").getBytes(charset));
        }
    }

    private List<String> notices() {
        List<String> notices = new ArrayList<>();
        LegacyLocation.report(new KitFolder(kit), notices::add);
        return notices;
    }

    private List<String> contents() throws IOException {
        return CodeSources.filesIn(kit).values().stream()
                .map(file -> file + TextFile.read(file))
                .toList();
    }

    private static void copy(Path from, Path to) throws IOException {
        CodeSources.filesIn(from)
                .forEach((name, file) -> OutputFolder.writeFile(to.resolve(name), TextFile.read(file)));
    }
}
