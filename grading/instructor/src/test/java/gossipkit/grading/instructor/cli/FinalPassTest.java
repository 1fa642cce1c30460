package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.text.ReportMark;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who does not pass in the end, and where the instructor reads why. */
class FinalPassTest {

    private static final GradeHeader HEADER =
            new GradeHeader("1.0.0", Swim.LAB, MarksDesk.EMMY, OptionalLong.of(1), Isolation.NONE);
    private static final Score NOT_COMPILED = ReportMark.scoreOf(new GradeReport(
            HEADER,
            Verdict.NOT_COMPILED,
            Optional.of("A.java:3: ';' expected\n    return x\n            ^"),
            List.of(),
            ""));

    private MarksDesk desk;

    @BeforeEach
    void open(@TempDir Path folder) {
        desk = new MarksDesk(folder);
    }

    @Test
    void theLimitAndTheStarterAreCountedButOnlyAnotherZeroIsANotice() {
        Score broken = Score.of(Points.of(90), "broken").withCause("it breaks a guarantee");

        assertThat(desk.run(Work.CODE, broken))
                .contains("1 score without a pass counts as 69.0", "no notices")
                .doesNotContain("adjusted for");
        assertThat(desk.run(Work.CODE, Score.of(Points.ZERO, "nothing").withStarter(true)))
                .contains("1 learner has only the untouched starter", "no notices");
        assertThat(desk.run(0)).contains("0 points for Emmy");
        assertThat(desk.sheet().noticesByKind()).containsOnlyKeys(Notice.Kind.ZERO);
    }

    @Test
    void aCourseCanSetAnotherLimit() {
        desk.course("maxIfNotPassed: 40");

        desk.run(Work.CODE, Score.of(Points.of(95), "broken").withCause("it breaks a guarantee"));

        assertThat(desk.account())
                .startsWith("final mark: 40.0 of 100, not passed", "broken (without a pass, it counts as 40.0)");
        assertThat(desk.run(70)).contains("-> 70.0 passed");
        assertThat(desk.run(30)).contains("-> 30.0 not passed");
        assertThat(desk.run(30, desk.table("adjust", "name,mark,reason~Emmy,60,oral")))
                .contains("-> 60.0 not passed");
    }

    @Test
    void otherPartsDoNotPassCodeThatDoesNotCompile() {
        desk.course("parts: {code: 20, essay: 80}");
        desk.run(Work.CODE, NOT_COMPILED, desk.table("adjust", "name,essay~Emmy,80"));

        assertThat(desk.account())
                .startsWith("final mark: 80.0 of 100, not passed")
                .endsWith("the code cannot pass, because it could not be graded");
    }

    @Test
    void theInstructorsPointsPassCodeThatDoesNotCompile() {
        desk.run(Work.CODE, NOT_COMPILED, desk.table("adjust", "Emmy,80,only a typo"));

        assertThat(desk.account()).startsWith("final mark: 80.0 of 100, passed");
    }

    @Test
    void aRemarkHasTheCompilersMessageWithoutTheQuotedCode() {
        assertThat(desk.run(Work.CODE, NOT_COMPILED)).contains("A.java:3: ';' expected (rule 21)\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -5})
    void onlyAddedPointsPassCodeThatDoesNotCompile(int points) {
        desk.course("parts: {code: 20, essay: 80}");

        desk.run(Work.CODE, NOT_COMPILED, desk.table("adjust", "name,essay,points,reason~Emmy,80," + points + ",seen"));

        assertThat(desk.account()).startsWith("final mark: " + (80 + points) + ".0 of 100, not passed");
    }

    @Test
    void codeThatIsNoPartOfTheMarkCannotCostThePass() {
        desk.course("parts: {tests: 20, essay: 80}");

        desk.run(Work.CODE, NOT_COMPILED, desk.table("adjust", "name,essay~Emmy,80"));

        assertThat(desk.account()).startsWith("final mark: 90.0 of 100, passed");
    }

    @ParameterizedTest
    @CsvSource({"GRADED, PASSED, true", "GRADED, FAILED, false", "FORBIDDEN, PASSED, false"})
    void aFinalPassNeedsAGradeWhoseGuaranteesHold(Verdict verdict, Outcome outcome, boolean passed) {
        CheckResult guarantee =
                CheckResult.of(CheckCatalogue.of(Swim.LAB).of(Item.GUARANTEES).get(0), outcome);
        GradeReport report = new GradeReport(HEADER, verdict, Optional.of("a reason"), List.of(), "")
                .withGuarantees(List.of(CheckReport.of(guarantee)));
        desk.course("parts: {code: 20, essay: 80}");

        desk.run(Work.CODE, ReportMark.scoreOf(report), desk.table("adjust", "name,essay~Emmy,80"));

        assertThat(desk.out("final.csv")).content().contains(",80.0," + passed);
    }
}
