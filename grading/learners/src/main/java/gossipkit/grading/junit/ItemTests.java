package gossipkit.grading.junit;

import gossipkit.grading.cli.Starters;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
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
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.Paint;
import java.util.Optional;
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

    private final Lab lab;
    private final Subject starter;
    private final SubjectLoader loader;
    private final Grader grader;

    ItemTests(Subject starter, SubjectLoader loader, CheckCatalogue checks) {
        this.lab = starter.lab();
        this.starter = starter;
        this.loader = loader;
        this.grader = new Grader(checks, SuiteSettings.explaining());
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
        return new ItemTests(subjects.starter(lab), subjects, CheckCatalogue.of(lab)).tests(item);
    }

    static DynamicTest notBegun(Lab lab, boolean fails) {
        return DynamicTest.dynamicTest("not begun", () -> {
            if (fails) {
                throw failure("you have not begun any lab: README.md says how to start");
            }
            Assumptions.abort("you have not begun the lab " + lab + ": see exercise/" + lab + "/README.md");
        });
    }

    Stream<DynamicTest> tests(Item item) {
        GradeReport report = grade(item);
        if (report.verdict() != Verdict.GRADED) {
            throw failure(NotGraded.text(report));
        }
        return Stream.concat(
                        report.items().stream().flatMap(one -> one.checks().stream()),
                        report.decidingGuarantees().stream())
                .map(check -> DynamicTest.dynamicTest(check.id(), () -> require(check)));
    }

    private GradeReport grade(Item item) {
        try (LoadedSubject subject = loader.load(starter.sources())) {
            return grader.grade(subject, SEED, Optional.of(item));
        } catch (Ungradable why) {
            return grader.ungradable(why, Isolation.NONE, SEED, Optional.of(item));
        }
    }

    private void require(CheckReport check) {
        if (!check.passed()) {
            String text = new FailureText(Paint.onTerminal(false), starter.argument(), HINTS).full(check);
            throw failure("\n" + text, place(check));
        }
    }

    private static AssertionFailedError failure(String text, StackTraceElement... place) {
        AssertionFailedError failure = new AssertionFailedError(text);
        failure.setStackTrace(place);
        return failure;
    }

    /** The line of the learner's that threw, for editors to lead to; all others on the stack are the grader's. */
    private StackTraceElement[] place(CheckReport check) {
        return check.message().flatMap(message -> message.failure().place()).stream()
                .map(place -> new StackTraceElement(
                        "gossipkit.exercise." + lab + "." + place.file().replace(".java", ""),
                        "here",
                        place.file(),
                        place.line()))
                .toArray(StackTraceElement[]::new);
    }
}
