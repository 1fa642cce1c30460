package gossipkit.grading.cli;

import gossipkit.grading.FileSelection;
import gossipkit.grading.Isolation;
import gossipkit.grading.Seed;
import gossipkit.grading.UsageError;
import gossipkit.grading.Verdict;
import gossipkit.grading.grade.Grader;
import gossipkit.grading.host.AsItIs;
import gossipkit.grading.lab.Item;
import gossipkit.grading.lab.Lab;
import gossipkit.grading.report.GradeReport;
import gossipkit.grading.report.JsonReport;
import gossipkit.grading.report.LearnersView;
import gossipkit.grading.report.NotGraded;
import gossipkit.grading.report.OutputFolder;
import gossipkit.grading.report.Paint;
import gossipkit.grading.report.TextReport;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.subject.LoadedSubject;
import gossipkit.grading.subject.SubjectFinder;
import gossipkit.grading.subject.SubjectLoader;
import gossipkit.grading.subject.Ungradable;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit grade}. */
@Command(
        name = "grade",
        description = "Grade your class, or another implementation: points and failures of each task.",
        exitCodeListHeading = "Exit status:%n",
        exitCodeList = {
            "0:passed",
            "1:not passed: too few points, or a classic mistake",
            "2:wrong usage",
            "3:cannot be graded: score 0 or no score, with the reason",
            "4:the grader itself failed"
        })
final class GradeCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..1",
            defaultValue = "exercise",
            description = "exercise (the default), ${bundle:subjects}or the path of a folder, zip or .java file.")
    private String subject;

    @Mixin
    private Options.AnySeed seedOption;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write report.html, report.json, report.txt, report.md, junit.xml and gradescope.json there.")
    private Path out;

    @Option(names = "--json", description = "Print only report.json.")
    private boolean json;

    @Option(names = "--item", paramLabel = "ID", description = "Grade only this task, such as ${bundle:task}.")
    private String itemId;

    @Mixin
    private IsolationOption isolation;

    @Mixin
    private Options.Hint hint;

    @Mixin
    private Options.ShowHidden hidden;

    GradeCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() throws Ungradable {
        int hintSteps = hint.steps();
        Lab lab = SubjectFinder.labOf(subject);
        Optional<Item> item = Optional.ofNullable(itemId).map(id -> item(lab, id));
        Optional<OutputFolder> folder = Optional.ofNullable(out).map(OutputFolder::new);
        Seed seed = seedOption.seed();
        // The checks are looked up while the subject is compiled.
        CompletableFuture<Grader> grader = CompletableFuture.supplyAsync(() -> equipment.grader(lab));
        Optional<FileSelection> chosen = SubjectFinder.selectionOf(subject);
        GradeReport full = isolation.with(
                equipment, subject, (subjects, where) -> grade(grader, subjects, where, seed.value(), item));
        GradeReport report = new LearnersView(hidden.shown(), !seed.hidden()).of(full.withFiles(chosen));
        if (SubjectFinder.isExercise(subject) && item.isEmpty() && full.verdict() == Verdict.GRADED) {
            LastScores.ofKit().add(full);
        }
        folder.ifPresent(files -> ReportFiles.of(report, SubjectFinder.atHome(subject, lab), hintSteps)
                .forEach(files::write));
        show(report, hintSteps);
        return ExitStatus.of(report).code();
    }

    private static Item item(Lab lab, String id) {
        return lab.item(id)
                .orElseThrow(() -> new UsageError("no such task: " + id + "; choose from "
                        + lab.items().stream().map(Item::id).collect(Collectors.joining(", "))));
    }

    private GradeReport grade(
            CompletableFuture<Grader> grader, SubjectLoader subjects, Isolation where, long seed, Optional<Item> item) {

        boolean withBonus = item.map(Item::bonus).orElse(true);
        try (ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), "checks");
                LoadedSubject loaded = withBonus ? subjects.load(subject) : subjects.loadWithoutBonus(subject)) {
            return AsItIs.resultOf(grader).grade(loaded, seed, item, progress);
        } catch (Ungradable why) {
            return AsItIs.resultOf(grader).ungradable(why, where, seed, item);
        }
    }

    private void show(GradeReport report, int hintSteps) {
        PrintWriter screen = spec.commandLine().getOut();
        Paint paint = Terminal.paint(spec);
        if (json) {
            screen.print(JsonReport.of(report));
        } else if (report.verdict() == Verdict.GRADED) {
            screen.print(TextReport.of(report, paint, subject, hintSteps));
        }
        screen.flush();
        if (report.verdict() != Verdict.GRADED) {
            spec.commandLine().getErr().println("kit: " + NotGraded.text(report));
            TextReport.files(report).lines().forEach(spec.commandLine().getErr()::println);
        }
    }
}
