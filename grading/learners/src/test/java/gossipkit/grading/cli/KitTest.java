package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.exercise.swim.Specimen;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class KitTest {

    private static final Set<String> REPORTS = Set.of(
            RecordedFolder.RECORD,
            "report.json",
            "report.txt",
            "report.html",
            "report.md",
            "junit.xml",
            "gradescope.json",
            "classroom.json");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    @TempDir
    private Path specimens;

    private CheckCatalogue checks = Swim.checks(BootstrapSpecimens.class);

    @Test
    void statusZeroIsForThosePassed() {
        assertThat(kit("grade", "idle", "--task", "bootstrap")).isZero();
        assertThat(out.toString())
                .contains("[##########]    5.0 /  5")
                .endsWith("score 5.0 of 5, task bootstrap only: done\n");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void statusOneIsForThoseBelow() {
        assertThat(kit("grade")).isOne();
        assertThat(out.toString())
                .contains("0.0 /  5   not written yet\n", "Not written yet", "TODO 3 (Specimen.java:", "Next: task 1");
    }

    @Test
    void statusThreeIsForWhatCannotBeGraded() {
        assertThat(kit("grade", "broken", "--json")).isEqualTo(3);
        assertThat(out.toString()).contains("\"verdict\": \"NOT_COMPILED\"", "\"reason\": \"it does not compile\"");
        assertThat(kit("grade", "broken")).isEqualTo(3);
        assertThat(err.toString()).startsWith("kit: not graded: it does not compile:\n  it does not compile");
    }

    @Test
    void statusFourIsForTheGraderItself() {
        checks = Swim.checks(BrokenSpecimens.class);
        assertThat(kit("grade", "idle", "--json")).isEqualTo(4);
        assertThat(out.toString()).contains("\"verdict\": \"GRADER_ERROR\"");
        assertThat(err.toString()).startsWith("kit: the grader itself failed: ").hasLineCount(1);
    }

    @Test
    void aMistypedCommandIsAnsweredWithWhatToType() {
        assertMisuse("did you mean --task?", "grade", "--taks", "leave");
        assertMisuse("did you mean rumour?", "grade", "rumor");
        assertMisuse("grade swim --task leave", "grade", "leave");
        assertMisuse("add -h", "replay");
    }

    @Test
    void aTaskMayBeGivenByItsNumber() {
        kit("grade", "--task", "9");
        assertThat(out.toString()).contains("task leave only");
    }

    @Test
    void misuseIsOneLineAndStatusTwo() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        assertMisuse("no file or folder \"nowhere\"", "grade", "nowhere");
        assertMisuse("no such task: nonsense; choose from bootstrap, ", "grade", "--task", "nonsense");
        assertMisuse("'abc' is not a long", "grade", "--seed", "abc");
        assertMisuse(
                "cannot write to " + file.resolve("out"),
                "grade",
                "--out",
                file.resolve("out").toString());
        assertMisuse("cannot write to " + file, "grade", "--out", file.toString());
        assertMisuse("the lab swim has no check nonsense", "replay", "nonsense");
        assertMisuse(
                "this kit has no hidden check leave.hidden-1: only the instructor can replay one, with the --course",
                "replay",
                "leave.hidden-1");
        assertMisuse("not a replay token", "replay", "leave.x~1");
        assertMisuse("--hint is 1, 2 or 3", "grade", "--hint", "4");
        assertMisuse("--hint is 1, 2 or 3", "grade", "--hint", "0");
        assertMisuse("--hint is 1, 2 or 3", "replay", token(), "--hint", "all");
        assertMisuse("damaged", "replay", "leave.x~1~AAAAAAAA");
        assertMisuse("Missing required parameter", "replay");
        assertMisuse("cannot watch mutant:no-indirect-probe: give a lab, ", "watch", "mutant:no-indirect-probe");
        Path zip = Files.writeString(specimens.resolve("a.zip"), "");
        assertMisuse("cannot watch " + zip, "watch", zip.toString());
        assertMisuse("no file or folder \"nowhere\"", "watch", "nowhere");
        assertMisuse("no command given");
        assertMisuse("this kit has no command \"nonsense\": ", "nonsense");
        assertMisuse("Unknown option: '--nonsense'", "--nonsense");
    }

    @Test
    void jsonIsAloneOnStandardOutputAndTheSameTwice() {
        kit("grade", "--json");
        String first = out.toString();
        out.getBuffer().setLength(0);
        kit("grade", "--json");

        assertThat(first)
                .startsWith("{\n  \"schema\": 1,\n  \"kit\": \"" + KitVersion.text())
                .endsWith("}\n")
                .isEqualTo(out.toString());
    }

    @Test
    void writesItsReports() throws IOException {
        kit("grade", "--out", folder.resolve("new/out").toString(), "--json");

        assertThat(filesIn(folder.resolve("new/out"))).isEqualTo(REPORTS);
        assertThat(folder.resolve("new/out/report.json")).hasContent(out.toString());
        assertThat(folder.resolve("new/out/report.txt"))
                .content()
                .startsWith("not passed: 0.0 of 100. Task 1 is next\nGossip Kit");
    }

    @Test
    void writesTheSameReportsOfWhatCannotBeGraded() throws IOException {
        assertThat(kit("grade", "broken", "--out", folder.resolve("broken").toString()))
                .isEqualTo(3);
        checks = Swim.checks(BrokenSpecimens.class);
        assertThat(kit("grade", "idle", "--out", folder.resolve("fault").toString()))
                .isEqualTo(4);

        assertThat(filesIn(folder.resolve("broken"))).isEqualTo(REPORTS);
        assertThat(filesIn(folder.resolve("fault"))).isEqualTo(REPORTS);
        assertThat(folder.resolve("fault/gradescope.json")).content().contains("This is not your fault");
    }

    private static Set<String> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        }
    }

    @Test
    void replayTellsWhetherItStillFails() {
        String token = token();

        assertThat(kit("replay", token)).isOne();
        assertThat(out.toString()).contains("NOT WRITTEN", "not written yet: TODO 3", "grading/kit replay " + token);
        assertThat(kit("replay", token, "idle")).isZero();
        assertThat(kit("replay", token, "broken")).isEqualTo(3);
        assertThat(err.toString()).isEqualTo("kit: it does not compile\n");
    }

    @Test
    void replayOfACheckWithoutAClusterWritesAPageOfItsSteps() {
        Path file = folder.resolve("run.html");

        assertThat(kit("replay", token(), "throwing", "--html", file.toString()))
                .isOne();

        assertThat(file).content().containsSubsequence("CRASHED", "tick()", "the check fails here");
    }

    @Test
    void replayShowsAsManyHintsAsAskedFor() {
        String token = token();

        kit("replay", token, "throwing");
        assertThat(out.toString())
                .contains("    hint      Where does it start?\n    replay ")
                .endsWith("\n  more hints: --hint 2, then --hint 3\n");
        out.getBuffer().setLength(0);
        kit("replay", token, "throwing", "--hint", "3");
        assertThat(out.toString())
                .contains("    hint 1    Where does it start?\n    hint 2    Start with the constructor.\n    hint 3  ")
                .doesNotContain("more hints");
    }

    @Test
    void theFirstHintOnlyIsInTheJson() {
        kit("grade", "throwing", "--json", "--hint", "3");
        assertThat(out.toString()).contains("\"hint\": \"Where does it start?\"");
    }

    @Test
    void gradeShowsAsManyHintsAsAskedFor() {
        assertThat(kit("grade", "throwing")).isOne();
        assertThat(out.toString())
                .contains("    hint      Where does it start?\n    replay ")
                .contains("\n  more hints: --hint 2, then --hint 3\n  score ");
        out.getBuffer().setLength(0);
        kit("grade", "throwing", "--hint", "2", "--out", folder.toString());
        assertThat(out.toString())
                .contains("    hint 1    Where does it start?\n    hint 2    Start with the constructor.\n    replay ")
                .contains("\n  more hints: --hint 3\n  score ");
        assertThat(folder.resolve("report.txt")).hasContent(out.toString());
    }

    @Test
    void aLearnersKitSpeaksOfNoSubjectThatItDoesNotHave() {
        CommandLine kit = Kit.commandLine(equipment(new KitFolder(folder)));
        assertThat(kit.getSubcommands().get("grade").getUsageMessage())
                .contains("exercise (the default), or the path")
                .doesNotContain("solution", "mutant");
    }

    @Test
    void helpGroupsTheCommandsAndExplainsOptionsAndExitCodes() {
        CommandLine kit = Kit.commandLine(equipment(new KitFolder(folder)));

        assertThat(kit.getUsageMessage())
                .containsSubsequence(
                        "to solve a lab:", "  grade ", "to go further:", "  quiz ", "set up the kit:", "  doctor ");
        assertThat(kit.getSubcommands().get("grade").getUsageMessage())
                .containsPattern("--task=ID +Grade only")
                .contains("Exit codes:");
    }

    @Test
    void helpIsEverywhere() {
        for (String[] arguments : new String[][] {{"-h"}, {"grade", "-h"}, {"replay", "--help"}, {"--version"}}) {
            assertThat(kit(arguments)).isZero();
        }
        assertThat(out.toString()).contains("grade", "replay", "RUN", "Gossip Kit " + KitVersion.text());
    }

    private String token() {
        kit("grade", "--json");
        String token = out.toString().replaceAll("(?s).*?\"replay\": \"([^\"]*)\".*", "$1");
        out.getBuffer().setLength(0);
        return token;
    }

    private void assertMisuse(String message, String... arguments) {
        err.getBuffer().setLength(0);
        assertThat(kit(arguments)).as(message).isEqualTo(2);
        assertThat(err.toString()).startsWith("kit: ").contains(message).hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    private int kit(String... arguments) {
        CommandLine kit = Kit.commandLine(equipment(Checkout.KIT));
        return kit.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(here(arguments));
    }

    private Equipment equipment(KitFolder kit) {
        SuiteSettings settings = new SuiteSettings(Duration.ofSeconds(1), 100, true);
        return new Equipment(new Subjects(kit), KitTest::load, KitTest::noIsolation, lab -> checks, settings, List::of);
    }

    /** These subjects are objects of this process, whatever they are called. */
    private String[] here(String... arguments) {
        boolean loads = arguments.length > 0 && List.of("grade", "replay").contains(arguments[0]);
        return Stream.concat(
                        Stream.of(arguments).map(this::pathOfSpecimen),
                        loads ? Stream.of("--isolation", "none") : Stream.empty())
                .toArray(String[]::new);
    }

    private String pathOfSpecimen(String argument) {
        if (!List.of("idle", "throwing", "broken").contains(argument)) {
            return argument;
        }
        new OutputFolder(specimens.resolve(argument))
                .write("GossipProtocol.java", "package gossipkit.exercise.swim; class GossipProtocol {}");
        return specimens.resolve(argument).toString();
    }

    private static IsolatedSubjects noIsolation() {
        throw new AssertionError("these subjects have no sources");
    }

    private static LoadedSubject load(SubjectSources sources) throws Ungradable {
        return switch (sources.name()) {
            case "exercise" -> Specimen.starter();
            case "idle" -> Specimen.idle();
            case "throwing" ->
                Specimen.ticking(() -> {
                    throw new IllegalStateException("lost");
                });
            case "broken" -> throw new Ungradable(Verdict.NOT_COMPILED, "broken", "it does not compile");
            default -> throw new AssertionError("no specimen " + sources.name());
        };
    }
}
