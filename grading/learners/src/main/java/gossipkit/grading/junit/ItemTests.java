package gossipkit.grading.junit;

import gossipkit.grading.cli.LastGrades;
import gossipkit.grading.cli.Starters;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.StepwiseGrader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.debug.FailureFrame;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.Paint;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.AssertionFailedError;

/**
 * The checks of one item as tests: a test for each check, which fails with what {@code kit grade} says of it. They run
 * on the learner's class, compiled anew from its sources, by the same grader.
 */
public final class ItemTests {

    private static final long SEED = 1;
    private static final int HINTS = 1;

    /** Maven's {@code -Dtest}: whoever asks for a task by name gets its checks, also on the starter. */
    private static final String CHOSEN_TESTS = "test";

    /** A run in which nothing is begun must not pass, but one failure is enough to say so. */
    private static final AtomicBoolean HAS_FAILED = new AtomicBoolean();

    /** By lab. The test classes of one run share their red tests, so that the earliest task's is replayed first. */
    private static final Map<String, ItemTests> OF_THIS_RUN = new ConcurrentHashMap<>();

    private final Lab lab;
    private final Subject starter;
    private final SubjectLoader loader;
    private final Grader grader;
    private final StepwiseGrader steps;
    private final LastGrades lastGrades;
    private final SortedMap<CheckInfo, CheckReport> red;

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
     * that the learner has not begun, there is only one, which says so.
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
        Starters starters = new Starters(subjects.kit());
        if (System.getProperty(CHOSEN_TESTS) == null && !starters.isBegun(lab)) {
            boolean noneIsBegun = Labs.all().stream().noneMatch(starters::isBegun);
            return Stream.of(notBegun(lab, noneIsBegun && !HAS_FAILED.getAndSet(true)));
        }
        return OF_THIS_RUN
                .computeIfAbsent(
                        lab.id(),
                        id -> new ItemTests(
                                subjects.starter(lab), subjects, CheckCatalogue.of(lab), LastGrades.of(subjects.kit())))
                .tests(item);
    }

    static DynamicTest notBegun(Lab lab, boolean fails) {
        return DynamicTest.dynamicTest("not begun", () -> {
            if (fails) {
                throw failure("you have not begun any lab: README.md says how to start");
            }
            Assumptions.abort("you have not begun the lab " + lab + ": see exercise/" + lab + "/README.md");
        });
    }

    /** A check runs only when its test does: an editor may have selected just one. */
    Stream<DynamicTest> tests(Item item) {
        LoadedSubject subject = load(item);
        steps.begin(subject);
        return grader.catalogue().of(item).stream()
                .filter(check -> lab.decidesPass(check.id()))
                .map(check -> DynamicTest.dynamicTest(check.id(), () -> run(subject, check)))
                .onClose(subject::close);
    }

    private LoadedSubject load(Item item) {
        try {
            return loader.load(starter.sources());
        } catch (Ungradable why) {
            throw failure(NotGraded.text(grader.ungradable(why, Isolation.NONE, SEED, Optional.of(item))));
        }
    }

    private void run(LoadedSubject subject, CheckInfo check) throws Ungradable {
        GradeReport report = steps.gradeCheck(subject, SEED, check);
        if (report.verdict() != Verdict.GRADED) {
            throw failure(NotGraded.text(report));
        }
        CheckReport result = Stream.concat(
                        report.items().stream().flatMap(item -> item.checks().stream()), report.guarantees().stream())
                .filter(one -> one.id().equals(check.id()))
                .findFirst()
                .orElseThrow();
        if (!result.passed()) {
            red.put(check, result);
            lastGrades.rememberTests(starter, List.copyOf(red.values()));
            Optional<StackTraceElement> frame =
                    FailureFrame.of(result, subject.origin().orElseThrow(), grader.catalogue());
            throw failure(text(result), frame.stream().toArray(StackTraceElement[]::new));
        }
    }

    private String text(CheckReport check) {
        Paint paint = Paint.onTerminal(false);
        String text = "\n" + new FailureText(paint, starter.argument(), HINTS).full(check);
        String command = check.replayedByName()
                .replayCommand(paint.kit(), starter.argument())
                .orElseGet(() -> paint.kit().line("grade", starter.argument(), "--all-failures"));
        return check.hintSteps() > HINTS ? text + "  next hint: " + command + " --hint " + (HINTS + 1) + "\n" : text;
    }

    private static AssertionFailedError failure(String text, StackTraceElement... place) {
        AssertionFailedError failure = new AssertionFailedError(text);
        failure.setStackTrace(place);
        return failure;
    }
}
