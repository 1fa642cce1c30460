package gossipkit.grading.endtoend.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.publish.Handout;
import gossipkit.grading.instructor.publish.KitSecrets;
import gossipkit.grading.instructor.publish.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** What is written, before anybody builds it; {@link BuiltHandoutTest} does. */
@Tag("ci")
class HandoutTest {

    private static final KitFolder KIT = KitFolder.find();
    private static final Secrets SECRETS = KitSecrets.of(KIT, new KnownMutants(KIT).list(), CheckCatalogue::of);

    /** For the tests that only read a handout. */
    private static Path handout;

    private static Optional<String> commit;

    @TempDir
    private Path folder;

    @BeforeAll
    static void handOutOnce(@TempDir Path shared) {
        handout = shared.resolve("a");
        commit = handOut(handout);
    }

    @Test
    void thereIsMuchToKeepSecret() {
        assertThat(SECRETS.lines()).hasSizeGreaterThan(100);
        assertThat(SECRETS.words()).hasSizeGreaterThan(150).contains("no-indirect-probe", "FailureDetector");
    }

    @Test
    void solutionFilesOfTheSameNameAreSecretInEveryLab() throws IOException {
        KitFolder kit = new KitFolder(folder);
        String line = "// This line is long enough to give away the solution of the lab ";
        Files.createDirectories(folder.resolve("tests/src/main/java"));
        for (Lab lab : Labs.all()) {
            Files.createDirectories(folder.resolve("exercise/src/main/java/gossipkit/" + lab));
            lab.bonus()
                    .ifPresent(bonus -> OutputFolder.writeFile(kit.exercise(lab).resolve(bonus.file()), ""));
            OutputFolder.writeFile(kit.solution(lab).resolve("State.java"), line + lab);
        }

        Secrets.Search secrets =
                KitSecrets.of(kit, List.of(), CheckCatalogue::of).search();

        assertThat(Labs.all())
                .hasSizeGreaterThan(1)
                .allSatisfy(lab -> assertThat(secrets.in(line + lab)).contains(line + lab));
    }

    @Test
    void noFileTellsASecret() throws IOException {
        Secrets.Search secrets = SECRETS.search();
        try (Stream<Path> files = Files.walk(handout).filter(HandoutTest::isOurs)) {
            for (Path file : files.toList()) {
                String text = file + "\n" + new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
                assertThat(secrets.in(text)).as(file.toString()).isEmpty();
            }
        }
        assertThat(handout.resolve("solution")).doesNotExist();
        assertThat(handout.resolve("mutants")).doesNotExist();
        assertThat(handout.resolve("tests/src/main/java/gossipkit/tests/swim/hidden"))
                .doesNotExist();
    }

    /** The jars of the kit are not compressed; those of others have nothing of ours. */
    private static boolean isOurs(Path file) {
        return Files.isRegularFile(file)
                && !file.toString().contains(".git/")
                && (!file.toString().endsWith(".jar")
                        || file.getFileName().toString().startsWith("gossipkit-"));
    }

    @Test
    void gitHasNothingButThoseFiles() throws Exception {
        assertThat(git(handout, "fsck", "--unreachable", "--no-reflogs", "--no-progress"))
                .isEmpty();
        assertThat(git(handout, "ls-files").lines()).contains("README.md").hasSizeLessThan(300);
    }

    @Test
    void theMavenWrapperIsCommittedReadyToRun() throws Exception {
        assertThat(handout.resolve("mvnw")).isExecutable();
        assertThat(git(handout, "ls-files", "--stage", "mvnw")).startsWith("100755");
        assertThat(git(handout, "ls-files", "--eol", "mvnw", "mvnw.cmd"))
                .containsPattern("w/lf +attr/text=auto eol=lf")
                .containsPattern("w/crlf +attr/text eol=crlf");
        assertThat(git(handout, "show", "HEAD:.mvn/wrapper/maven-wrapper.properties"))
                .contains("distributionUrl=https://", "distributionSha256Sum=");
    }

    @Test
    void noPageNeedsAnInstalledMaven() throws Exception {
        assertThat(git(handout, "grep", "-hE", "mvnw? ", "--", "*.md"))
                .contains("`./mvnw test -pl exercise`")
                .doesNotContain("mvn ");
    }

    @Test
    void aGlobalIgnoreOfJarsKeepsTheGrader() throws Exception {
        String setting = "core.excludesFile=" + Files.writeString(folder.resolve("ignore"), "*.jar\n");

        assertThat(git(handout, "-c", setting, "ls-files", "--cached", "--ignored", "--exclude-standard"))
                .isEmpty();
    }

    @Test
    void theRunConfigurationsAreCommittedAndFitTheHandout() throws Exception {
        assertThat(git(handout, "ls-files", ".run", ".vscode").lines())
                .hasSize(4)
                .allSatisfy(file -> assertThat(handout.resolve(file)).content().contains("5005"));
        assertThat(git(handout, "ls-files", "--cached", "--ignored", "--exclude-standard", ".run", ".vscode"))
                .isEmpty();
        assertThat(handout.resolve(".run/replay.run.xml")).content().contains("$/grading/jars/kit.jar");
        assertThat(handout.resolve("grading/jars/kit.jar")).exists();
        assertThat(new ObjectMapper()
                        .readTree(handout.resolve(".vscode/tasks.json").toFile())
                        .at("/tasks/0/label"))
                .isEqualTo(new ObjectMapper()
                        .readTree(handout.resolve(".vscode/launch.json").toFile())
                        .at("/configurations/0/preLaunchTask"));
    }

    @Test
    void theHandoutOfOneLabListsNoOther() throws IOException {
        Path jars = handout.resolve("grading/jars/gossipkit");

        try (Stream<Path> files = Files.walk(jars)) {
            Path checks = files.filter(
                            file -> file.getFileName().toString().matches("gossipkit-tests-.*(?<!-sources)\\.jar"))
                    .findFirst()
                    .orElseThrow();
            try (JarFile jar = new JarFile(checks.toFile())) {
                assertThat(jar.stream().map(JarEntry::getName).filter(name -> name.endsWith("lab.yaml")))
                        .containsExactly("gossipkit/tests/swim/lab.yaml");
            }
        }
    }

    @Test
    void theSourcesOfItsChecksLieBesideTheirClasses() throws IOException {
        try (Stream<Path> files = Files.walk(handout.resolve("grading/jars/gossipkit/gossipkit-tests"))) {
            Path sources = files.filter(file -> file.toString().endsWith("-sources.jar"))
                    .findFirst()
                    .orElseThrow();
            assertThat(Path.of(sources.toString().replace("-sources.jar", ".jar")))
                    .exists();
            try (JarFile jar = new JarFile(sources.toFile())) {
                assertThat(jar.stream().map(JarEntry::getName))
                        .contains("gossipkit/tests/Check.java", "gossipkit/tests/swim/LeaveChecks.java")
                        .noneMatch(name -> name.contains("/hidden/") || name.contains("/seal/"));
            }
        }
    }

    @Test
    void itIsOneCommitThatIsTheSameForTheSameKit() throws Exception {
        Optional<String> other = handOut(folder.resolve("b/c"));

        assertThat(commit).isPresent().isEqualTo(other);
        assertThat(git(handout, "log", "--format=%H")).isEqualTo(commit.get() + "\n");
        assertThat(git(handout, "status", "--porcelain")).isEmpty();
        assertThat(git(handout, "ls-files", "--stage", "grading/kit")).startsWith("100755");
        assertThat(handout.resolve("grading/kit")).isExecutable();
    }

    @Test
    void nothingIsWrittenOverAnything() throws IOException {
        Path mine = Files.createDirectory(folder.resolve("mine"));
        Files.writeString(mine.resolve("essay.txt"), "mine");

        assertThatThrownBy(() -> handOut(mine)).isInstanceOf(UsageError.class).hasMessageContaining("is not empty");
        assertThat(mine).isDirectoryContaining("glob:**essay.txt");
    }

    @Test
    void nothingIsHandedOutThatTellsASecret() {
        Handout careless = new Handout(
                KIT.root(),
                List.of(Swim.LAB),
                new Secrets(SECRETS.lines(), new TreeSet<>(List.of("aliveMembers")))::search);

        assertThatThrownBy(() -> careless.write(folder.resolve("a")))
                .isInstanceOf(UsageError.class)
                .hasMessageStartingWith("no handout written: ")
                .hasMessageEndingWith(" would show learners \"aliveMembers\"");
        assertThat(folder).isEmptyDirectory();
    }

    private static Optional<String> handOut(Path place) {
        return new Handout(KIT.root(), List.of(Swim.LAB), SECRETS::search)
                .write(place)
                .commit();
    }

    private static String git(Path folder, String... arguments) throws IOException, InterruptedException {
        Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(git.waitFor()).isZero();
        return output;
    }
}
