package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.LocalObject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.swim.AdvancedMembershipProtocol;
import gossipkit.swim.MembershipProtocol;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a subject answers, a check passes or fails; none breaks. */
@Tag("weekly")
class RandomAnswersTest {

    private static final Grader GRADER = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.outcomesOnly());

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 3_000})
    void noAnswerBreaksACheck(int oneIn) throws Ungradable {
        GradeReport report = GRADER.grade(answering(oneIn), oneIn, Optional.empty());

        assertThat(report.reason()).isEmpty();
        assertThat(report.verdict()).isEqualTo(Verdict.GRADED);
        assertThat(report.bonusProblem()).isEmpty();
    }

    /** The reference, but for one answer in so many. */
    private static LoadedSubject answering(int oneIn) throws Ungradable {
        SplittableRandom random = new SplittableRandom(oneIn);
        LoadedSubject reference = new Subjects().load("solution");
        Instances members = arguments -> new LocalObject(RandomAnswers.of(
                MembershipProtocol.class,
                reference.instances().makeAs(MembershipProtocol.class, arguments),
                oneIn,
                random.split()));
        Bonus<Instances> bonus = Bonus.of(arguments -> new LocalObject(RandomAnswers.of(
                AdvancedMembershipProtocol.class,
                reference.bonus().usable().orElseThrow().makeAs(AdvancedMembershipProtocol.class, arguments),
                oneIn,
                random.split())));
        return new LoadedSubject("random", Swim.LAB, Isolation.NONE, members, bonus, new Budget());
    }
}
