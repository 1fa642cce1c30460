package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.BootstrapSpecimens;
import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What instructors keep to themselves: checks and seeds. */
@Tag("ci")
class HiddenChecksTest {

    private static final CheckCatalogue CHECKS =
            Swim.checks(List.of(BootstrapSpecimens.class), List.of(HiddenSpecimens.class));
    private static final CheckCatalogue MARKED =
            Swim.checks(List.of(BootstrapSpecimens.class), List.of(MarkerSpecimens.class));
    private static final String SECRET = "tinker tailor soldier";
    private static final long NUMBER = Seed.hidden(SECRET).value();

    @TempDir
    private Path folder;

    private String submission;
    private String secretFile;
    private String isolation = "none";

    @BeforeEach
    void submit() throws IOException {
        Path file = Files.writeString(folder.resolve("seed.txt"), SECRET + "\n");
        file.toFile().setReadable(false, false);
        file.toFile().setReadable(true, true);
        secretFile = file.toString();
        Path source = Checkout.path("mutants/trivial/swim/do-nothing/GossipProtocol.java");
        submission = Files.copy(source, folder.resolve("GossipProtocol.java")).toString();
    }

    @Test
    void noFileNamesAHiddenCheckOrSaysWhatItIsAbout() throws IOException {
        String all = grade(CHECKS);

        assertThat(all)
                .contains("bootstrap.hidden-1", "\"name\": \"bootstrap", "hidden 2")
                .doesNotContainIgnoringCase("confidential")
                .doesNotContainIgnoringCase("undercover")
                .doesNotContain(
                        "whispered", Swim.rule("M5").sentence(), Swim.rule("M6").sentence(), "M5", "M6", "hidden-3");
    }

    @Test
    void theInstructorReplaysOneByTheNameInTheLearnersReport() {
        StringWriter screen = new StringWriter();

        int status = kit(CHECKS)
                .setOut(new PrintWriter(screen))
                .execute("replay", "bootstrap.hidden-1", submission, "--isolation", "none");

        assertThat(status).isEqualTo(1);
        assertThat(screen.toString()).contains("bootstrap.confidential-matter  FAILED");
    }

    @Test
    void theInstructorSeesThemLikeAllOthers() throws IOException {
        assertThat(grade(CHECKS, "--show-hidden"))
                .contains("bootstrap.confidential-matter", "whispered once", "something else that is", "\"M5\"")
                .contains("grading/kit replay bootstrap.confidential-matter~")
                .doesNotContain("hidden-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "process"})
    void onlyTheInstructorSeesWhatIsPrintedOrThrownInAHiddenCheck(String where) throws IOException {
        isolation = where;
        inConstructor("""
                class Kept { static String all = ""; }
                Kept.all += name;
                System.out.println("out " + Kept.all);
                System.err.println("err " + Kept.all);
                throw new IllegalStateException("thrown " + Kept.all);
                """);

        assertThat(grade(MARKED))
                .contains("out node1", "err node1", "thrown node1")
                .doesNotContain("planted");
        assertThat(grade(MARKED, "--show-hidden")).contains("out planted1", "err planted2", "thrown planted1");
    }

    @Test
    void aHiddenCheckLeavesNothingInTheOutputOrInTheJdk() throws IOException {
        isolation = "process";
        inConstructor("""
                System.out.println("out " + name);
                new java.util.Locale("x", "", name);
                String guess = name.replace("node", "planted");
                if (new java.util.Locale("x", "", guess).getVariant() != guess) { System.out.println(guess); }
                """);

        assertThat(grade(MARKED)).contains("out node1").doesNotContain("planted");
        assertThat(grade(MARKED, "--show-hidden")).contains("out planted1", "out planted2");
    }

    @Test
    void onlyTheInstructorSeesWhyAHiddenCheckHasBrokenDown() throws IOException {
        CheckCatalogue checks = Swim.checks(List.of(BootstrapSpecimens.class), List.of(MarkerSpecimens.Broken.class));

        assertThat(grade(checks)).contains("GRADER_ERROR", "--show-hidden").doesNotContain("planted", "parses");
        assertThat(grade(checks, "--show-hidden")).contains("planted3");
    }

    private void inConstructor(String code) throws IOException {
        Path file = Path.of(submission);
        Files.writeString(
                file,
                Files.readString(file)
                        .replaceFirst(
                                "GossipProtocol\\(\\s*MemberId (\\w+)[^{]*\\{",
                                "$0 if (true) { String name = $1.value(); " + code + "}"));
    }

    @Test
    void pointsDoNotDependOnWhoReads() throws IOException {
        assertThat(points(grade(CHECKS)))
                .isNotEmpty()
                .isEqualTo(points(grade(CHECKS, "--show-hidden")))
                .isNotEqualTo(points(grade(Swim.checks(BootstrapSpecimens.class))));
    }

    @Test
    void aHiddenSeedIsNowhere() throws IOException {
        String all = grade(CheckCatalogue.of(Swim.LAB), "--task", "indirect_probe", "--hidden-seed", secretFile);

        assertThat(all)
                .contains("hidden seed", "\"seed\": null", "node1 with scripted peers, ")
                .doesNotContain(SECRET, Long.toString(NUMBER), "kit replay", "\"replay\"", "--seed")
                .doesNotContainPattern("seed -?\\d");
    }

    @Test
    void aHiddenSeedIsGradedAsAnyOther() throws IOException {
        assertThat(points(grade(CheckCatalogue.of(Swim.LAB), "--task", "leave", "--hidden-seed", secretFile)))
                .isEqualTo(
                        points(grade(CheckCatalogue.of(Swim.LAB), "--task", "leave", "--seed", Long.toString(NUMBER))));
    }

    @Test
    void whoeverHasTheSecretCanReplayAFailureByTheNameOfItsCheck() throws IOException {
        Path page = folder.resolve("run.html");
        String check = "probe_cycle.tick-pings-a-member";
        StringWriter out = new StringWriter();
        int status = kit(CheckCatalogue.of(Swim.LAB))
                .setOut(new PrintWriter(out))
                .execute(
                        "replay",
                        check,
                        submission,
                        "--isolation",
                        "none",
                        "--hidden-seed",
                        secretFile,
                        "--html",
                        page + "");

        assertThat(status).isOne();
        assertThat(out.toString())
                .contains(check + "  FAILED", "node1 with scripted peers, ")
                .doesNotContain("kit replay", "seed");
        assertThat(page).content().contains(check).doesNotContain(Long.toString(NUMBER));
    }

    @Test
    void aNewSecretIsWrittenIntoAFileThatCanBeUsedAndIsNeverOverwritten() throws IOException {
        Path file = folder.resolve("new seed.txt");

        String said = KitRun.of("hidden-seed", "--out", file).ending(0);

        String secret = Files.readString(file).strip();
        assertThat(said).doesNotContain(secret);
        assertMisuse("exists already", "hidden-seed", "--out", file.toString());
        assertThat(file).hasContent(secret);
        KitRun.of("grade", "solution:versions", "--task", "compare", "--hidden-seed", file)
                .ending(0);
    }

    @Test
    void aSecretIsTheSameAsPowerShellWritesIt() throws IOException {
        Object[] grade = {"grade", "solution:versions", "--task", "compare", "--hidden-seed", secretFile};
        String inUtf8 = KitRun.of(grade).ending(0);

        Files.writeString(Path.of(secretFile), "\ufeff" + SECRET + "\r\n", StandardCharsets.UTF_16LE);

        assertThat(KitRun.of(grade).ending(0)).isEqualTo(inUtf8);
    }

    @Test
    void misuseOfASecretIsOneLineThatDoesNotRepeatIt() throws IOException {
        assertMisuse(
                "choose either --seed or a hidden seed",
                "grade",
                submission,
                "--seed",
                "1",
                "--hidden-seed",
                secretFile);
        assertMisuse("needs the name of a file with the secret", "grade", submission, "--hidden-seed", SECRET);
        assertMisuse("hidden seed on github", "package", "github", "--out", folder + "/x", "--hidden-seed", secretFile);
        assertMisuse("hidden seed on vpl", "package", "vpl", "--out", folder + "/x", "--hidden-seed", secretFile);
        Files.writeString(Path.of(secretFile), "123456789012345\n");
        assertMisuse("fewer than 16 characters", "grade", submission, "--hidden-seed", secretFile);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aSecretThatOthersCanReadIsRefused() {
        assertThat(Path.of(secretFile).toFile().setReadable(true, false)).isTrue();
        assertMisuse("chmod 600", "grade", submission, "--hidden-seed", secretFile);
    }

    private static void assertMisuse(String message, String... arguments) {
        StringWriter err = new StringWriter();
        assertThat(kit(CheckCatalogue.of(Swim.LAB)).setErr(new PrintWriter(err)).execute(arguments))
                .as(message)
                .isEqualTo(2);
        assertThat(err.toString())
                .startsWith("kit: ")
                .contains(message)
                .doesNotContain(SECRET)
                .hasLineCount(1);
    }

    @Test
    void eachNewSecretIsAnotherAndLongEnough() {
        Set<String> secrets = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            StringWriter out = new StringWriter();
            assertThat(kit(CHECKS).setOut(new PrintWriter(out)).execute("hidden-seed"))
                    .isZero();
            secrets.add(out.toString());
        }
        assertThat(secrets).hasSize(3).allMatch(secret -> secret.matches("[0-9a-f]{32}\\R"));
    }

    @Test
    void noResultOfABatchTellsAHiddenSeed() throws IOException {
        Path submissions = Files.createDirectory(folder.resolve("homework"));
        Path idle = Checkout.path("mutants/trivial/versions/do-nothing/VersionedRegister.java");
        Files.copy(idle, submissions.resolve("alice.java"));
        Files.writeString(
                submissions.resolve("bob_7_100_VersionedRegister.java"),
                Files.readString(idle) + "class UsesMore { More more; }");
        Files.writeString(
                submissions.resolve("bob_7_101_More.java"), "package gossipkit.exercise.versions; class More {}");
        StringWriter out = new StringWriter();
        int status = Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(out))
                .execute(
                        "batch",
                        submissions.toString(),
                        "--lab=versions",
                        "--no-mutants",
                        "--isolation",
                        "none",
                        "--hidden-seed",
                        secretFile);

        assertThat(status).isZero();
        assertThat(out.toString()).doesNotContain(SECRET, Long.toString(NUMBER));
        Path grades = folder.resolve("homework-grades");
        Path secrets = Files.move(grades.resolve("private"), folder.resolve("moved"));
        assertThat(texts(grades))
                .contains("hidden seed", "\"seed\": null")
                .doesNotContain(SECRET, Long.toString(NUMBER), "kit replay", "~")
                .doesNotContainPattern("seed -?\\d");

        assertThat(secrets.resolve("reports/alice.java/report.txt"))
                .content()
                .containsPattern("grading/kit replay \\S+~\\S+ " + Pattern.quote(submissions + "/alice.java"));
        String looseFiles = Files.readString(secrets.resolve("reports/bob_7/report.txt"))
                .replaceFirst("(?s).*kit replay \\S+ \\S+/private/(\\S+).*", "$1");
        assertThat(secrets.resolve(looseFiles).toFile().list())
                .containsOnly(RecordedFolder.RECORD, "VersionedRegister.java", "More.java");
        if (OS.current() != OS.WINDOWS) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secrets)))
                    .isEqualTo("rwx------");
        }
    }

    @Test
    void aCheckHasTheSameNameInEveryReport() {
        assertThat(new LearnersView(false, true).names(CHECKS))
                .containsEntry("bootstrap.confidential-matter", "bootstrap.hidden-1")
                .containsEntry("bootstrap.undercover-matter", "bootstrap.hidden-2")
                .hasSize(2);
        assertThat(new LearnersView(true, true).names(CHECKS)).isEmpty();
    }

    /** All that a grade prints and writes. */
    private String grade(CheckCatalogue checks, String... options) throws IOException {
        Path out = folder.resolve("reports");
        StringWriter screen = new StringWriter();
        kit(checks)
                .setOut(new PrintWriter(screen))
                .execute(Stream.concat(
                                Stream.of(
                                        "grade",
                                        submission,
                                        "--isolation",
                                        isolation,
                                        "--hint",
                                        "3",
                                        "--out",
                                        out + ""),
                                Stream.of(options))
                        .toArray(String[]::new));
        return screen + texts(out);
    }

    private static CommandLine kit(CheckCatalogue checks) {
        return Kit.commandLine(new Equipment(
                new Subjects(),
                new Subjects(),
                IsolatedSubjects::start,
                lab -> checks,
                SuiteSettings.explaining(),
                List::of));
    }

    private static List<String> points(String all) {
        return all.lines()
                .filter(line -> line.strip().matches("\"(score|points)\": .*"))
                .toList();
    }

    /** With the paths: those of kept grades are made of what decides them. */
    private static String texts(Path folder) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                all.append(folder.relativize(file)).append('\n').append(Files.readString(file));
            }
        }
        return all.toString();
    }
}
