package gossipkit.grading.endtoend.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.publish.Handout;
import gossipkit.grading.instructor.publish.KitSecrets;
import gossipkit.grading.instructor.publish.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What a learner does with a handout: grade, and run the tests of the tasks. */
@Tag("ci")
@DisabledOnOs(OS.WINDOWS)
class BuiltHandoutTest {

    private static final KitFolder KIT = KitFolder.find();
    private static final Secrets SECRETS = KitSecrets.of(KIT, new KnownMutants(KIT).list(), CheckCatalogue::of);

    /** Where Maven keeps what it has fetched, if not in its usual place. */
    private static final String REPOSITORY = System.getProperty("localRepository");

    private static final String TEST_OF_AN_OLD_HANDOUT = """
            class OldTest {
                @org.junit.jupiter.api.TestFactory
                java.util.stream.Stream<org.junit.jupiter.api.DynamicTest> checks() {
                    return gossipkit.grading.junit.ItemTests.of("swim", "leave");
                }
            }
            """;

    @TempDir
    private static Path folder;

    private static Path handout;
    private static Ran ownTests;
    private static Ran starter;

    private record Ran(int status, String out, String err) {

        String all() {
            return out + err;
        }
    }

    @BeforeAll
    static void build() throws Exception {
        handout = folder.resolve("handout");
        new Handout(KIT.root(), List.of(Swim.LAB), SECRETS::search).write(handout);
        Files.writeString(handout.resolve("grading/src/test/java/OldTest.java"), TEST_OF_AN_OLD_HANDOUT);
        useLocalRepository();
        hideTheRepositoryOfJars();
        // This comes first: any other build would leave the grader in the local repository.
        forgetTheGrader();
        ownTests = run(commandOfTheInstructions());
        starter = run("grading/kit", "grade", "--json");
    }

    private static String[] commandOfTheInstructions() throws IOException {
        String page = Files.readString(handout.resolve("exercise/swim/README.md"));
        return Pattern.compile("`(\\./mvnw [^`]+)`")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .split(" ");
    }

    /** A mirror of all repositories does the same. */
    private static void hideTheRepositoryOfJars() throws IOException {
        for (String module : List.of("exercise", "grading")) {
            Path pom = handout.resolve(module + "/pom.xml");
            assertThat(pom).content().contains("jars</url>");
            Files.writeString(pom, Files.readString(pom).replace("jars</url>", "mirror</url>"));
        }
    }

    /** With the libraries that have just built the kit itself. */
    private static void useLocalRepository() throws IOException {
        if (REPOSITORY != null) {
            Files.writeString(
                    handout.resolve(".mvn/maven.config"),
                    "-Dmaven.repo.local=" + REPOSITORY + "\n",
                    StandardOpenOption.APPEND);
        }
    }

    /** Maven keeps the grader of this handout, which nobody will ask for again. */
    @AfterAll
    static void forgetTheGrader() throws IOException {
        Path repository = REPOSITORY != null
                ? Path.of(REPOSITORY)
                : Path.of(System.getProperty("user.home"), ".m2", "repository");
        Path jars = handout.resolve("grading/jars");
        try (Stream<Path> modules = Files.list(jars.resolve("gossipkit"))) {
            for (Path module : modules.toList()) {
                try (Stream<Path> versions = Files.list(module)) {
                    for (Path version : versions.toList()) {
                        new TemporaryFolder(repository.resolve(
                                        jars.relativize(version).toString()))
                                .close();
                    }
                }
            }
        }
    }

    @Test
    void theMavenCommandOfTheInstructionsWorksFirstBehindAMirror() {
        assertThat(ownTests.status()).as(ownTests.all()).isZero();
    }

    @Test
    void theStarterGetsNothing() throws IOException {
        assertThat(starter.status()).as(starter.err()).isEqualTo(1);
        assertThat(score(starter)).isEqualTo("0.0");
    }

    @Test
    @Tag("weekly")
    void theReferenceGetsEverything() throws Exception {
        Path own = handout.resolve("exercise/src/main/java/gossipkit/exercise/swim");
        Path starters = folder.resolve("starters");
        Files.move(own, starters);
        copyReference(Files.createDirectory(own));
        try {
            Ran reference = run("grading/kit", "grade", "--json");
            assertThat(reference.status()).as(reference.err()).isZero();
            assertThat(score(reference)).isEqualTo("100.0");
        } finally {
            delete(own);
            Files.move(starters, own);
        }
    }

    @Test
    @Tag("weekly")
    void mavenRunsTheTestsOfOneTaskAndTellsWhatTheGraderTells() throws Exception {
        Ran tests = run("mvn", "-B", "-q", "test", "-Dtest=BootstrapTest");

        assertThat(tests.status()).isNotZero();
        assertThat(tests.all())
                .contains("bootstrap.", "not written yet: TODO 1: bootstrap")
                .contains("replay    grading/kit replay bootstrap.")
                .contains("at gossipkit.exercise.swim.GossipProtocol.bootstrap(GossipProtocol.java:")
                .contains("Tests run: 8, Failures: 8, Errors: 0")
                .doesNotContain("at gossipkit.grading.", "probe_cycle.");
    }

    @Test
    @Tag("weekly")
    void mavenNamesEachTestAfterItsCheckAndRunsTheTasksInOrder() throws Exception {
        Ran ran = run("mvn", "-B", "-q", "test", "-Dtest=LeaveTest#anyHistory,RefutationTest#anyHistory,OldTest");

        assertThat(ran.all())
                .containsSubsequence("swim.RefutationTest.anyHistory ", "swim.LeaveTest.anyHistory ")
                .containsPattern("Tests run: 1, .* in Task 9: leave")
                .contains("OldTest.leave.any-history ")
                .doesNotContain("checks()");
        Path reports = handout.resolve("grading/target/surefire-reports");
        assertThat(reports.resolve("TEST-gossipkit.exercise.swim.LeaveTest.xml"))
                .content()
                .contains("<testcase name=\"anyHistory\"", "type=\"CheckFailure\"");
        assertThat(reports.resolve("TEST-OldTest.xml")).content().contains("<testcase name=\"leave.any-history\"");
    }

    @Test
    @Tag("weekly")
    void aWholeRunForgetsADeletedTestAndEndsWithTheScore() throws Exception {
        Path own = Files.createDirectories(handout.resolve("exercise/src/test/java"));
        String test = "class %s { @org.junit.jupiter.api.Test void runs() { assert %s; } }";
        Files.writeString(own.resolve("KeptTest.java"), test.formatted("KeptTest", true));
        Path scratch = Files.writeString(own.resolve("ScratchTest.java"), test.formatted("ScratchTest", false));
        assertThat(run("mvn", "-B", "-q", "test").all()).contains("ScratchTest");
        Files.delete(scratch);

        assertThat(run("mvn", "-B", "-q", "test").all())
                .containsSubsequence("score 0.0 of 100", "not passed", "Next: TODO 1")
                .containsOnlyOnce("    found ")
                .containsOnlyOnce("RefutationTest")
                .doesNotContain("ScratchTest");
    }

    @Test
    @Tag("weekly")
    void anEditorFindsTheGraderBelowAFolderWithAnAccent() throws Exception {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "file names must allow accents");
        Path accented = folder.resolve("Übung 1");
        new Handout(KIT.root(), List.of(Swim.LAB), SECRETS::search).write(accented);
        Files.write(accented.resolve(".mvn/maven.config"), Files.readAllBytes(handout.resolve(".mvn/maven.config")));
        forgetTheGrader();

        // An editor compiles without Maven's earlier phases, which would copy the grader.
        Ran compiled = run(accented, "mvn", "-B", "-q", "compiler:compile", "compiler:testCompile");

        assertThat(compiled.status()).as(compiled.all()).isZero();
    }

    @Test
    void nothingThatWasBuiltTellsASecret() throws IOException {
        Secrets.Search secrets = SECRETS.search();
        try (Stream<Path> files = Files.walk(handout)) {
            for (Path file : files.filter(BuiltHandoutTest::isOurs).toList()) {
                assertThat(secrets.in(text(file))).as(file.toString()).isEmpty();
            }
        }
    }

    private static boolean isOurs(Path file) {
        String name = file.getFileName().toString();
        return Files.isRegularFile(file)
                && (name.endsWith(".class") || name.startsWith("gossipkit-") && name.endsWith(".jar"));
    }

    private static String text(Path file) throws IOException {
        return file.toString().endsWith(".jar")
                ? unzipped(file)
                : file + "\n" + new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    }

    private static String unzipped(Path jar) throws IOException {
        StringBuilder text = new StringBuilder();
        try (InputStream in = Files.newInputStream(jar);
                ZipInputStream entries = new ZipInputStream(in)) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                text.append(entry.getName()).append('\n');
                text.append(new String(entries.readAllBytes(), StandardCharsets.ISO_8859_1))
                        .append('\n');
            }
        }
        return text.toString();
    }

    @Test
    void helpListsOnlyWhatWorksThere() throws Exception {
        assertThat(run("grading/kit", "-h").out())
                .contains("  grade  ", "  labs  ", "  watch  ", "  replay  ", "  simulate  ", "  quiz  ")
                .contains(" grade-tests ", "For learners")
                .doesNotContain("For instructors", "For authors")
                .doesNotContain("mutant", "verify", "batch", "handout", "package");
    }

    @Test
    @Tag("weekly")
    void aKitWithoutTheFlagshipSpeaksOfNothingThatNeedsIt() throws Exception {
        Path rumour = folder.resolve("rumour");
        new Handout(KIT.root(), List.of(Labs.of("rumour")), SECRETS::search).write(rumour);

        assertThat(run(rumour, "grading/kit", "-h").out())
                .contains("  grade  ", "  simulate  ", "  quiz  ")
                .doesNotContain("  experiment  ", "  node  ");
        for (String command : List.of("grade", "replay", "simulate", "quiz")) {
            assertThat(run(rumour, "grading/kit", command, "-h").out())
                    .contains("Usage: kit " + command)
                    .doesNotContainIgnoringCase("swim")
                    .doesNotContain("bootstrap");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grade solution", "grade mutant:x", "mutants", "report --out x", "verify", "handout x"})
    @Tag("weekly")
    void aCommandThatNeedsMoreSaysSoInALine(String command) throws Exception {
        Ran ran = run(Stream.concat(Stream.of("grading/kit"), Stream.of(command.split(" ")))
                .toArray(String[]::new));

        assertThat(ran.status()).as(ran.all()).isEqualTo(2);
        assertThat(ran.all().lines()).singleElement().asString().contains("kit: this kit has no ");
    }

    private static String score(Ran ran) throws IOException {
        JsonNode report = new ObjectMapper().readTree(ran.out());
        return report.get("score").asString();
    }

    private static void copyReference(Path target) throws IOException {
        try (Stream<Path> files = Files.list(KIT.solution(Swim.LAB))) {
            for (Path file : files.toList()) {
                String text = Files.readString(file).replace("gossipkit.solution.swim", "gossipkit.exercise.swim");
                Files.writeString(target.resolve(file.getFileName()), text);
            }
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }

    private static Ran run(String... command) throws IOException, InterruptedException {
        return run(handout, command);
    }

    private static Ran run(Path place, String... command) throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        Process process = new ProcessBuilder(List.of(command))
                .directory(place.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        int status = process.waitFor();
        return new Ran(status, Files.readString(out), Files.readString(err));
    }
}
