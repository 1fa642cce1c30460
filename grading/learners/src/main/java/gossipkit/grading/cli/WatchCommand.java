package gossipkit.grading.cli;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.EditedTests;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.watch.Display;
import gossipkit.grading.watch.SourceWatch;
import gossipkit.grading.watch.TerminalDisplay;
import gossipkit.grading.watch.Transcript;
import gossipkit.grading.watch.Watch;
import gossipkit.grading.watch.WatchedCourse;
import gossipkit.grading.watch.WatchedSubject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kit watch}. */
@Command(
        name = "watch",
        description = {
            "Grade your code again after each save. The task whose failure is shown is graded first.",
            "The screen lists its keys. Without a terminal, it prints plain lines, reads no keys, and runs until you stop it.",
            "If you write only tests, it always does so, and prints the report of kit grade after each save."
        },
        exitCodeList = {
            "0:ended with the key q, or with Ctrl-C on a terminal",
            "2:wrong usage",
            "4:the grader itself failed",
            "130, 143:stopped"
        })
final class WatchCommand extends Subcommand {

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..1",
            defaultValue = "exercise",
            description = "A lab, exercise (the default), or the path of a folder or .java file.")
    private String argument;

    @Mixin
    private Options.OpenSeed seed;

    @Mixin
    private IsolationOption isolation;

    @Override
    protected ExitStatus execute() throws Ungradable, InterruptedException {
        Subject subject = equipment.subjects().parse(argument);
        if (subject instanceof Subject.Mutant
                || argument.toLowerCase(Locale.ROOT).endsWith(".zip")) {
            throw new UsageError("cannot watch " + argument + ": give a lab, or the path of a folder or .java file");
        }
        if (TestsOnlyGrader.grades(subject)) {
            return watchTests(subject);
        }
        subject.requireGradableBy("watch");
        requireFolder(subject);
        return isolation.with(equipment, subject, (loader, where) -> watch(subject, loader, where));
    }

    /** Ends only if the grader itself fails, or if the user stops it. */
    @SuppressWarnings("try")
    private ExitStatus watchTests(Subject subject) throws InterruptedException {
        TestsOnlyGrader grader = new TestsOnlyGrader(equipment.kit(), subject);
        SourceWatch saves = new SourceWatch(new EditedTests(grader.searchedPath(), subject.lab())::look);
        try (IsolatedTests sandbox = IsolatedTests.start();
                ShutdownHook end = new ShutdownHook(sandbox::close)) {
            isolation.unsafe().check(sandbox.box(), !subject.isOfKit());
            while (showGrade(grader, sandbox)) {
                terminal.print("\n  waiting for the next save; Ctrl-C quits\n");
                saves.awaitChange();
                terminal.print("\n  saved\n\n");
            }
        }
        return ExitStatus.FAULT;
    }

    /** False if the grader itself has failed. */
    private boolean showGrade(TestsOnlyGrader grader, IsolatedTests sandbox) {
        try {
            TestsOnlyGrade grade = grader.grade(Seed.of(seed.value()).forOwnTests(), sandbox, terminal);
            terminal.print(grader.filesOf(grade).get("tests.txt"));
            return grade.status() != ExitStatus.FAULT;
        } catch (UsageError pathIsGone) {
            terminal.notice(pathIsGone.getMessage());
            return true;
        }
    }

    /** A kit without the subject's folder is wrong usage. What is wrong inside it shows on the screen. */
    private static void requireFolder(Subject subject) {
        try {
            subject.sources();
        } catch (Ungradable shownLater) {
            return;
        }
    }

    private ExitStatus watch(Subject subject, SubjectLoader loader, Isolation where) {
        try (WatchedSubject watched =
                new WatchedSubject(argument, equipment.subjects(), loader, where, equipment.isolated())) {
            WatchedCourse course = new WatchedCourse(
                    ActiveCourse.folder().map(CourseFolder::settings),
                    () -> equipment.grader(Labs.of(subject.lab().id())));
            LastGrades grades = LastGrades.of(equipment.kit());
            Watch watch = new Watch(watched, course::grader, seed.value(), report -> grades.remember(subject, report));
            watch.follow(new SourceWatch(() -> List.of(watched.look(), course.look())));
            return run(watch, display(watch));
        }
    }

    /** Closes the display whatever happens: a fault that is printed on the full screen is gone with it. */
    @SuppressWarnings("try")
    static ExitStatus run(Watch watch, Display opened) {
        try (Display display = opened;
                ShutdownHook end = new ShutdownHook(display::close)) {
            watch.run(display);
            return ExitStatus.OK;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitStatus.FAULT;
        }
    }

    private Display display(Watch watch) {
        Paint paint = terminal.paint();
        Optional<TerminalDisplay> screen = TerminalDisplay.ofProcess(argument, paint);
        screen.ifPresent(display -> display.listen(watch::tell));
        return screen.<Display>map(display -> display).orElseGet(() -> new Transcript(terminal.out(), argument, paint));
    }
}
