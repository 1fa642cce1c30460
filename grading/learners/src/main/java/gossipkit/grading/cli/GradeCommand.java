package gossipkit.grading.cli;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.LikelyFailures;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.AsItIs;
import gossipkit.grading.report.platform.Annotations;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.report.text.JsonReport;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.TextReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit grade}. */
@Command(
        name = "grade",
        description = {
            "Grade a submission: show the points and failures of each task, and what to do next.",
            "If you write only tests, it shows the bugs that they find and miss, and its JSON is tests.json."
        },
        exitCodeList = {
            "0:passed; with --task: the task's share of points reaches the pass mark, even if it is not done",
            "1:not passed: too few points, a classic mistake, or a guarantee or added rule that is not met",
            "2:wrong usage",
            "3:cannot be graded: score 0, with the reason",
            "4:the grader or the machine failed, so there is no score"
        })
final class GradeCommand extends Subcommand {

    private int hintSteps;

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..1",
            description = {
                "A lab, exercise (the default), ${bundle:subjects}or the path of a folder, archive or .java file.",
                "The name of a lab means your code in that lab. The word exercise means your code in ${bundle:firstLab}, or in the lab that --lab names.",
                "A path runs in a sandbox, without files or network. Without --lab, the name of its Java class selects the lab."
            })
    private Optional<String> argument = Optional.empty();

    @Mixin
    private Options.WhichLab labOption;

    @Mixin
    private Options.AnySeed seedOption;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write report.html, report.json, report.txt, report.md and the files for CI services there.")
    private Path out;

    @Option(names = "--json", description = "Print only report.json.")
    private boolean json;

    @Option(names = "--all-failures", description = "Show each guarantee, and a failure in full for each broken rule.")
    private boolean allFailures;

    @Option(
            names = "--task",
            paramLabel = "ID",
            description = {
                "Grade only this task, such as ${bundle:firstTask} or 1, and skip the guarantees (end-to-end checks). A task is done when all its checks pass.",
                "Without SUBJECT or --lab, the task's name selects the lab."
            })
    private String itemId;

    @Mixin
    private IsolationOption isolation;

    @Mixin
    private Options.Hint hint;

    @Mixin
    private Options.ShowHidden hidden;

    @Override
    protected ExitStatus execute() throws Ungradable, IOException {
        LabChoice labs = new LabChoice(equipment, terminal.err());
        Subject subject = subject(labs);
        Lab lab = subject.lab();
        if (itemId == null && TestsOnlyGrader.grades(subject)) {
            return gradeTests(subject);
        }
        subject.requireGradableBy(itemId == null ? "grade" : "grade --task");
        hintSteps = hint.steps(lab);
        Optional<Item> item = Optional.ofNullable(itemId).map(id -> item(lab, id));
        Optional<RecordedFolder> folder = Optional.ofNullable(out).map(this::reportFolder);
        Seed seed = seedOption.seed();
        // The checks are looked up while the subject is compiled.
        CompletableFuture<Grader> grader = CompletableFuture.supplyAsync(() -> equipment.grader(lab));
        GradeReport full = isolation.with(
                equipment, subject, (loader, where) -> grade(grader, subject, loader, where, seed.value(), item));
        GradeReport report = new LearnersView(hidden.shown(), !seed.hidden()).of(full);
        if (subject instanceof Subject.Starter && item.isEmpty() && full.verdict() == Verdict.GRADED) {
            LastScores.of(equipment.kit()).add(full);
        }
        GradeReport local = report.verdict() == Verdict.GRADED
                ? LastGrades.of(equipment.kit()).remember(subject, report)
                : report;
        // Files keep their tokens: they are read later and elsewhere, where this grade is not stored.
        if (folder.isPresent()) {
            write(folder.get(), report, subject);
        }
        show(json ? report : local, subject, AsItIs.resultOf(grader).catalogue());
        if (subject instanceof Subject.Starter && !json) {
            terminal.print(new StarterChanges(equipment.kit()).pointer(report));
            terminal.print(item.isEmpty() ? terminal.fitted(new Debrief(lab).pointer(equipment.kit(), report)) : "");
            folder.ifPresent(files -> terminal.print("written: " + out.resolve("report.html") + "\n"));
        }
        if (argument.isEmpty() && !labOption.isGiven() && item.isEmpty() && !json) {
            terminal.print(labs.hintOnBegunLabs(lab));
        }
        return ExitStatus.of(report);
    }

    private ExitStatus gradeTests(Subject subject) {
        Optional<RecordedFolder> folder = Optional.ofNullable(out).map(this::reportFolder);
        TestsOnlyGrader grader = new TestsOnlyGrader(equipment.kit(), subject);
        TestsOnlyGrade grade;
        try (IsolatedTests sandbox = IsolatedTests.start()) {
            isolation.unsafe().check(sandbox.box(), !subject.isOfKit());
            grade = grader.grade(seedOption.seed().forOwnTests(), sandbox, terminal);
        }
        Map<String, String> files = grader.filesOf(grade);
        folder.ifPresent(target -> ReportFiles.write(target, files));
        terminal.print(files.get(json ? "tests.json" : "tests.txt"));
        return grade.status();
    }

    private Subject subject(LabChoice labs) {
        if (labOption.isGiven()) {
            return labs.forLab(labOption.one(), argument);
        }
        return argument.map(equipment.subjects()::parse)
                .orElseGet(() -> itemId == null ? labs.defaultSubject() : labs.forItem(itemId));
    }

    private void write(RecordedFolder folder, GradeReport report, Subject subject) throws IOException {
        ReplayCommands commands = equipment.kit().isOnPlatform()
                ? ReplayCommands.inHandout(Subject.Starter.argumentFor(report.lab()))
                : ReplayCommands.ofUser(subject.argument());
        Map<String, String> reports = new TreeMap<>(ReportFiles.ofGrade(report, commands, hintSteps));
        if (subject instanceof Subject.Starter own && equipment.kit().isLearners()) {
            String searched = PathOrder.nameIn(equipment.kit().root(), own.searched());
            List<String> sources = report.files().stream()
                    .flatMap(files -> Stream.concat(Stream.of(files.graded()), files.helpers().stream()))
                    .map(file -> searched.isEmpty() ? file : searched + "/" + file)
                    .toList();
            reports.put("annotations.txt", new Annotations(report, sources).text());
        }
        ReportFiles.write(folder, reports);
    }

    private static Item item(Lab lab, String id) {
        LabChoice.requireNotDropped(lab, id);
        Optional<Item> numbered =
                lab.items().stream().filter(item -> item.task().equals(id)).findFirst();
        return lab.item(id).or(() -> numbered).orElseThrow(() -> {
            String elsewhere = LabChoice.withItem(id).stream()
                    .map(other -> ". For the lab " + other + ", run: " + KitCommand.of("grade", other, "--task", id))
                    .findFirst()
                    .orElse(" (lab " + lab + ")");
            return new UsageError("no such task: " + id + "; choose from "
                    + lab.items().stream().map(Item::id).collect(Collectors.joining(", ")) + elsewhere);
        });
    }

    private GradeReport grade(
            CompletableFuture<Grader> grader,
            Subject subject,
            SubjectLoader loader,
            Isolation where,
            long seed,
            Optional<Item> item) {
        Optional<FileSelection> files = Optional.empty();
        try (ProgressLine line = terminal.progress("checks")) {
            SubjectSources sources = subject.sources();
            if (!(subject instanceof Subject.Reference)) {
                files = StarterCode.of(equipment.kit(), subject.lab()).selectionOf(sources);
            }
            SubjectSources graded = item.map(Item::bonus).orElse(true) ? sources : sources.base();
            if (json || !terminal.isInteractive()) {
                return grade(grader, loader.loadLast(graded), seed, item, line).withFiles(files);
            }
            List<Token> earlier = LastGrades.of(equipment.kit()).mistakes(subject);
            CompletableFuture<LikelyFailures> likely = grader.thenApplyAsync(
                    ready -> new LikelyFailures(ready.catalogue(), equipment.settings(), seed, item, earlier));
            EarlyFailure early = new EarlyFailure(
                    terminal, line, likely, task -> item.isEmpty() && sources.hasTodo(task), hintSteps);
            GradeReport report = grade(grader, early.load(loader, graded), seed, item, early);
            early.noteIfPassedIn(report);
            return report.withFiles(files);
        } catch (Ungradable why) {
            return AsItIs.resultOf(grader).ungradable(why, where, seed, item).withFiles(files);
        }
    }

    private static GradeReport grade(
            CompletableFuture<Grader> grader, LoadedSubject loaded, long seed, Optional<Item> item, Progress progress) {
        try (loaded) {
            return AsItIs.resultOf(grader).grade(loaded, seed, item, progress);
        }
    }

    private void show(GradeReport report, Subject subject, CheckCatalogue checks) {
        if (json) {
            terminal.print(JsonReport.of(report));
        } else if (report.verdict() == Verdict.GRADED) {
            terminal.print(terminal.fitted(text(report, subject.argument(), checks)));
        }
        if (report.verdict() != Verdict.GRADED) {
            terminal.notice(NotGraded.text(report));
            TextReport.files(report).lines().forEach(terminal.err()::println);
        }
    }

    private String text(GradeReport report, String subject, CheckCatalogue checks) {
        Paint paint = terminal.fittedPaint();
        if (allFailures) {
            return TextReport.withAllFailures(report, paint, subject, hintSteps);
        }
        return Terminal.hasTerminal()
                ? TextReport.onTerminal(report, paint, subject, hintSteps, checks)
                : TextReport.of(report, paint, subject, hintSteps);
    }
}
