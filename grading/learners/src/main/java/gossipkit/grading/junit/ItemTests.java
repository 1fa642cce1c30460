package gossipkit.grading.junit;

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
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.AssertionFailedError;

/**
 * The checks of one item as tests: a test for each check, which fails with what {@code kit grade} says of it. They run
 * on the learner's class, compiled anew from its sources, by the same grader.
 */
public final class ItemTests {

    private static final long SEED = 1;
    private static final int HINTS = 1;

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
     * The tests of an item of a lab, for a method that is a {@link org.junit.jupiter.api.TestFactory}.
     *
     * @throws AssertionFailedError if the learner's class cannot be graded
     */
    public static Stream<DynamicTest> of(String labId, String item) {
        Lab lab = Labs.of(labId);
        Subjects subjects = new Subjects();
        return new ItemTests(subjects.starter(lab), subjects, CheckCatalogue.of(lab))
                .tests(lab.item(item).orElseThrow());
    }

    Stream<DynamicTest> tests(Item item) {
        GradeReport report = grade(item);
        if (report.verdict() != Verdict.GRADED) {
            throw failure(NotGraded.text(report));
        }
        return report.items().stream()
                .flatMap(one -> one.checks().stream())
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
            String text = new FailureText(Paint.PLAIN, starter.argument(), HINTS).full(check);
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
