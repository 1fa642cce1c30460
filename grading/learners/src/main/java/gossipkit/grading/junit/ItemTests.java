package gossipkit.grading.junit;

import gossipkit.grading.cli.LastGrades;
import gossipkit.grading.cli.StarterChanges;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.StepwiseGrader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.debug.FailureFrame;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.Result;
import gossipkit.grading.report.text.TextReport;
import java.net.URI;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.AssertionFailedError;

/**
 * The checks of one item as tests: a test for each check, which fails with what {@code kit grade} says of it. They run
 * on the learner's class, compiled anew from its sources, by the same grader. Only the first bug of a lab in a run is
 * explained in full, since one bug fails many checks.
 */
public final class ItemTests {

    static final String NOT_BEGUN = "not begun";

    private static final long SEED = 1;
    private static final int HINTS = 1;
    private static final int REASON_CHARS_MAX = 160;

    /** Maven's {@code -Dtest}: whoever asks for a task by name gets its checks, also on the starter. */
    static final String CHOSEN_TESTS = "test";

    /** A run in which nothing is begun must not pass, but one failure is enough to say so. */
    private static final AtomicBoolean HAS_FAILED = new AtomicBoolean();

    /** By lab. The test classes of one run share their red tests, so that the earliest task's is replayed first. */
    private static final Map<String, ItemTests> OF_THIS_RUN = new ConcurrentSkipListMap<>();

    private final Lab lab;
    private final Subject starter;
    private final SubjectLoader loader;
    private final Grader grader;
    private final StepwiseGrader steps;
    private final LastGrades lastGrades;
    private final SortedMap<CheckInfo, CheckReport> red;
    private final Set<CheckInfo> green = new HashSet<>();
    private Optional<SubjectOrigin> compiled = Optional.empty();
    private final Set<Item> failedTasks = new HashSet<>();
    private Optional<GradeReport> lastStep = Optional.empty();
    private Optional<GradeReport> refusal = Optional.empty();

    ItemTests(Subject starter, SubjectLoader loader, CheckCatalogue checks, LastGrades lastGrades) {
        this.lab = starter.lab();
        this.starter = starter;
        this.loader = loader;
        this.grader = new Grader(checks, SuiteSettings.explaining());
        this.steps = new StepwiseGrader(grader);
        this.lastGrades = lastGrades;
        List<CheckInfo> order = Stream.concat(lab.items().stream(), Stream.of(Item.GUARANTEES))
                .flatMap(item -> checks.of(item).stream())
                .toList();
        this.red = new TreeMap<>(Comparator.comparing(order::indexOf));
    }

    /**
     * The tests of an item of a lab, for a method that is a {@link org.junit.jupiter.api.TestFactory}. For a lab
     * that the learner has not begun, there is only one, which says so. But if no lab is begun, and it is clear which
     * one is meant, its tests lead to the first TODO.
     *
     * @throws AssertionFailedError if the learner's class cannot be graded
     */
    public static Stream<DynamicTest> of(String labId, String item) {
        Lab lab = Labs.of(labId);
        return of(lab, lab.item(item).orElseThrow());
    }

    /** As {@link #of(String, String)}, with a test for each guarantee of the lab. */
    public static Stream<DynamicTest> ofGuarantees(String labId) {
        return of(Labs.of(labId), Item.GUARANTEES);
    }

    private static Stream<DynamicTest> of(Lab lab, Item item) {
        Subjects subjects = new Subjects();
        StarterChanges starters = new StarterChanges(subjects.kit());
        if (System.getProperty(CHOSEN_TESTS) == null && !OF_THIS_RUN.containsKey(lab.id()) && !starters.isBegun(lab)) {
            boolean fails = Labs.all().stream().noneMatch(starters::isBegun) && !HAS_FAILED.getAndSet(true);
            boolean labIsClear = !isWholeMavenRun() || Labs.all().size() == 1;
            if (!fails || !labIsClear || lab.isTestsOnly()) {
                return Stream.of(notBegun(lab, fails));
            }
        }
        return OF_THIS_RUN
                .computeIfAbsent(
                        lab.id(),
                        id -> new ItemTests(
                                subjects.starter(lab), subjects, CheckCatalogue.of(lab), LastGrades.of(subjects.kit())))
                .tests(item, !isWholeMavenRun());
    }

    private static boolean isWholeMavenRun() {
        return System.getProperty("surefire.test.class.path") != null && System.getProperty(CHOSEN_TESTS) == null;
    }

    /** Prints the grade of each lab whose tests have all run. */
    static void endRun() {
        OF_THIS_RUN.values().forEach(tests -> System.out.print(tests.finish(!isWholeMavenRun())));
    }

    /**
     * Returns the closing lines of a run, or nothing if only some checks have run.
     *
     * @param chosen as in {@link #tests}. If not, the poms let Maven print only a line for each red test
     */
    String finish(boolean chosen) {
        return refusal.or(() -> lastStep.flatMap(steps::total).map(this::withFiles))
                .map(report -> (chosen || refusal.isPresent() ? "" : leadingFailure(report)) + closingLines(report))
                .orElse("");
    }

    /** A report tells by its files whether it is on the untouched starter. */
    private GradeReport withFiles(GradeReport report) {
        return starter instanceof Subject.Starter own
                ? report.withFiles(StarterCode.of(own.kit(), lab)
                        .selectionOf(compiled.orElseThrow().sources()))
                : report;
    }

    /** The failure that {@code kit grade} leads to, in full. It becomes the one that {@code replay last} repeats. */
    private String leadingFailure(GradeReport report) {
        Optional<CheckReport> leading = report.diagnosis()
                .firstFailure()
                .map(FailureGroup::first)
                .or(() -> report.diagnosis()
                        .nextTask()
                        .flatMap(task -> task.failures().stream()
                                .filter(check -> !task.isAdvice(check))
                                .findFirst()))
                .or(report.diagnosis()::leadingGuarantee);
        leading.ifPresent(check -> lastGrades.rememberTests(starter, List.of(check)));
        return leading.map(check -> "\n" + fullText(check.replayedByName()).stripTrailing() + "\n")
                .orElse("");
    }

    private String closingLines(GradeReport report) {
        Optional<String> next = Result.next(report).filter(any -> refusal.isEmpty());
        String allFailures = KitCommand.ON_TERMINAL.line("grade", starter.argument(), "--all-failures");
        return "\n" + lab + ": " + Result.of(report) + "\n" + TextReport.score(report, Paint.PLAIN) + "\n"
                + Result.advice(report)
                        .map(count -> "  " + count + ": see " + allFailures + "\n")
                        .orElse("")
                + next.map(task -> "  Next: " + task + "\n").orElse("");
    }

    static DynamicTest notBegun(Lab lab, boolean fails) {
        AtomicBoolean mustFail = new AtomicBoolean(fails);
        return named(NOT_BEGUN, () -> {
            if (mustFail.getAndSet(false)) {
                throw failure("you have not begun any lab: README.md says how to start");
            }
            Assumptions.abort("you have not begun the lab " + lab + ": see exercise/" + lab + "/README.md");
        });
    }

    /** Surefire numbers a dynamic test whose source is a method or a class. With any other source it uses its name. */
    private static DynamicTest named(String name, Executable test) {
        return DynamicTest.dynamicTest(name, URI.create("gossipkit:check"), test);
    }

    /**
     * A check runs only when its test does: an editor may have selected just one.
     *
     * @param chosen whether they were chosen by name or in an editor. If not, a learner gets at most one red test for each task
     */
    Stream<DynamicTest> tests(Item item, boolean chosen) {
        LoadedSubject subject = load(item);
        steps.beginTask(subject, item);
        return grader.catalogue().of(item).stream()
                .filter(check -> lab.decidesPass(check.id()))
                .map(check -> named(check.id(), () -> run(subject, check, chosen)))
                .onClose(subject::close);
    }

    /** The code is compiled once, but loaded for each task, so that a task has the same results alone. */
    private LoadedSubject load(Item item) {
        try {
            LoadedSubject subject =
                    compiled.isPresent() ? LoadedSubject.from(compiled.get()) : loader.load(starter.sources());
            compiled = subject.origin();
            if (item.bonus() && subject.bonus().usable().isEmpty()) {
                subject.close();
                String missing = "there is no " + lab.bonus().orElseThrow().file();
                throw failure("the bonus cannot be graded: "
                        + subject.bonus().problem().orElse(missing));
            }
            return subject;
        } catch (Ungradable why) {
            throw notGraded(why);
        }
    }

    private AssertionFailedError notGraded(Ungradable why) {
        GradeReport report = grader.ungradable(why, Isolation.NONE, SEED, Optional.empty());
        if (refusal.isPresent()) {
            return failure(NotGraded.title(report.verdict()) + ": the lab's first failure says why");
        }
        refusal = Optional.of(report);
        return failure(NotGraded.text(report));
    }

    private void run(LoadedSubject subject, CheckInfo check, boolean chosen) throws Ungradable {
        GradeReport report = steps.gradeCheck(subject, SEED, check);
        if (report.verdict() != Verdict.GRADED) {
            Assumptions.assumeTrue(failedTasks.add(check.item()) || chosen || refusal.isEmpty(), "not graded");
            throw notGraded(new Ungradable(
                    report.verdict(), report.subject(), report.reason().orElseThrow()));
        }
        lastStep = Optional.of(report);
        Optional<CheckReport> shown =
                report.allChecks().filter(one -> one.id().equals(check.id())).findFirst();
        if (shown.isEmpty()) {
            green.add(check);
            Assumptions.abort("this check only looks for a classic mistake, and has seen none");
        }
        CheckReport result = shown.orElseThrow();
        boolean isAdvice = report.allItems().stream().anyMatch(task -> task.isAdvice(result));
        if (result.passed() || isAdvice) {
            green.add(check);
            Assumptions.assumeFalse(isAdvice, () -> "advice: " + FailureText.reason(result, REASON_CHARS_MAX));
            return;
        }
        boolean inFull = red.isEmpty()
                || !result.isUnwritten()
                        && red.values().stream().allMatch(CheckReport::isUnwritten)
                        && red.firstKey().item().equals(check.item());
        String next = red.isEmpty() && isNext(check.item()) ? "\n  Next: " + Result.nameOf(check.item()) : "";
        red.put(check, result);
        lastGrades.rememberTests(starter, List.copyOf(red.values()));
        String reason = FailureText.reason(result, REASON_CHARS_MAX);
        if (!failedTasks.add(check.item()) && !chosen && starter instanceof Subject.Starter) {
            Assumptions.abort(reason);
        }
        Optional<StackTraceElement> frame =
                FailureFrame.of(result, subject.origin().orElseThrow(), grader.catalogue());
        throw new CheckFailure(
                reason,
                inFull ? "\n" + fullText(result).stripTrailing() + next : shortText(result, reason),
                frame.stream().toArray(StackTraceElement[]::new));
    }

    /** An editor may run a later task alone, so this is known only if all earlier checks have passed in this run. */
    private boolean isNext(Item task) {
        return grader.catalogue().checks().stream()
                        .takeWhile(check -> !check.item().equals(task))
                        .allMatch(green::contains)
                && !task.equals(Item.GUARANTEES);
    }

    private String shortText(CheckReport check, String reason) {
        return check.id() + "  " + FailureText.word(check) + ": " + reason + "\n    replay    " + command(check);
    }

    private String command(CheckReport check) {
        KitCommand kit = KitCommand.ON_TERMINAL;
        return check.replayedByName()
                .replayCommand(kit, starter.argument())
                .orElseGet(() -> kit.line("grade", starter.argument(), "--all-failures"));
    }

    private String fullText(CheckReport check) {
        String text = new FailureText(Paint.onTerminal(false), starter.argument(), HINTS).full(check);
        return check.hintSteps() > HINTS ? text + "  next hint: " + command(check) + " --hint " + (HINTS + 1) : text;
    }

    static AssertionFailedError failure(String text) {
        AssertionFailedError failure = new AssertionFailedError(text);
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }
}
