package gossipkit.grading.instructor.cohort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import gossipkit.grading.core.diagram.Diagrams;
import gossipkit.grading.core.fixtures.Messages;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SharedMistakeTest {

    private static final String TOO_FEW = "G3.fanout-is-used";
    private static final String TOO_MANY = "G3.at-most-fanout";

    @Test
    void aGroupSharesAClauseWhicheverCheckFindsIt() {
        ClassReport report = new Classes()
                .with("ada", breaking(TOO_FEW, "fanout_limit"), "")
                .with("bob", breaking(TOO_MANY, "fanout_limit"), "")
                .with("eve", breaking(TOO_FEW, "leave"), "")
                .report();

        assertThat(report.shared())
                .extracting(SharedMistake::id, SharedMistake::submissions)
                .containsExactly(tuple(TOO_FEW, List.of("ada", "eve")));
    }

    @Test
    void anExceptionIsNotTheSameMistakeAsABrokenClause() {
        GradeReport crashed = report(Outcome.CRASHED, Failure.of("threw"), "leave");
        Classes all = new Classes().with("ada", crashed, "").with("bob", breaking(TOO_FEW, "leave"), "");

        assertThat(all.report().shared()).isEmpty();
        assertThat(SharedMistake.possibleKeys(Swim.LAB, List.of("leave.check")))
                .containsAll(SharedMistake.keysOf(crashed));
    }

    @Test
    void aCommentOnAClauseReachesItsGroupAndOneOnACheckAllWhoFailIt() {
        Comments comments = new Comments(new TreeMap<>(Map.of(TOO_FEW, "Send more", "leave.check", "Read G3")));

        assertThat(comments.on("ada", breaking(TOO_FEW, "leave")))
                .containsExactly("on " + TOO_FEW + ": Send more", "on leave.check: Read G3");
        assertThat(comments.on("ada", breaking(TOO_MANY, "leave"))).containsExactly("on leave.check: Read G3");
    }

    @Test
    void onlyTheSameWrongAnswerMakesAGroupAndGetsItsComment() {
        GradeReport four = report(Outcome.FAILED, Failure.of("expected 6 but was 4"), "leave");
        GradeReport nine = report(Outcome.FAILED, Failure.of("expected 6 but was 9"), "leave");

        List<SharedMistake> shared = new Classes()
                .with("ada", four, "")
                .with("bob", nine, "")
                .with("eve", four, "")
                .report()
                .shared();
        Comments comments = new Comments(new TreeMap<>(Map.of(shared.get(0).id(), "Count again")));

        assertThat(shared)
                .extracting(SharedMistake::extent, SharedMistake::submissions)
                .containsExactly(tuple("2 have this wrong result", List.of("ada", "eve")));
        assertThat(comments.on("ada", four)).containsExactly("on leave.check: Count again");
        assertThat(comments.on("ada", nine)).isEmpty();
    }

    @Test
    void aTitleSaysTheMistakeInWords() {
        Failure threw = Failure.of("threw for ada").causedBy("AdasException");
        ClassicMistake classic = Swim.LAB.classicMistakes().getFirst();

        assertThat(titleOf(breaking(TOO_FEW, "leave")))
                .isEqualTo("Breaks the rule \""
                        + Swim.LAB.clause(TOO_FEW).orElseThrow().sentence() + "\"");
        assertThat(titleOf(report(Outcome.FAILED, Failure.of("4 members\nnode1, ..."), "ping_ack")))
                .isEqualTo("Fails the check \"ping ack: check\". Found: 4 members");
        assertThat(titleOf(report(Outcome.CRASHED, threw, "leave")))
                .isEqualTo("Fails the check \"leave: check\". Found: the submission threw an exception");
        assertThat(MistakeTitle.of(Swim.LAB, classic.toString(), Optional.empty()))
                .isEqualTo("Classic mistake: " + classic.name());
    }

    private static String titleOf(GradeReport report) {
        Classes pair = new Classes().with("ada", report, "").with("bob", report, "");
        return pair.report().shared().getFirst().title();
    }

    @Test
    void aPersonalCommentReachesOnlyItsSubmissionAndMakesNoGroup() {
        Map<String, String> said = Map.of("submission: ada", "See me", TOO_FEW, "Send more");
        Comments comments = new Comments(new TreeMap<>(said));
        GradeReport report = breaking(TOO_FEW, "leave");

        assertThat(comments.on("ada", report)).containsExactly("See me", "on " + TOO_FEW + ": Send more");
        assertThat(comments.on("Ada", report)).containsExactly("on " + TOO_FEW + ": Send more");
        assertThat(new Classes()
                        .with("ada", report, "")
                        .commented(said)
                        .report()
                        .shared())
                .extracting(SharedMistake::id)
                .containsExactly(TOO_FEW);
    }

    @Test
    void eachCheckThatSeveralFailIsListedOnce() {
        ClassReport report = new Classes()
                .with("ada", Swim.item("bootstrap"), Swim.item("refutation"), Swim.item("leave"))
                .with("bob", Swim.item("ping_ack"), Swim.item("refutation"), Swim.item("leave"))
                .commented(Map.of("leave.check", "Say goodbye"))
                .report();

        assertThat(report.shared()).extracting(SharedMistake::id).containsExactly("leave.check");
        assertThat(report.otherChecks())
                .extracting(SharedMistake::id, SharedMistake::submissions)
                .containsExactly(tuple("refutation.check", List.of("ada", "bob")));
    }

    @Test
    void aCommentOnACheckDoesNotHideTheGroupOfTheSameLearners() {
        ClassReport report = new Classes()
                .with("ada", breaking(TOO_FEW, "leave"), "")
                .with("bob", breaking(TOO_FEW, "leave"), "")
                .commented(Map.of("leave.check", "Say goodbye"))
                .report();

        assertThat(report.shared()).extracting(SharedMistake::id).containsExactly(TOO_FEW, "leave.check");
    }

    @Test
    void aCheckOutsideTheTasksCanGetAComment() {
        GradeReport failing = breaking(TOO_FEW, "leave");
        GradeReport onlyGuarantee = failing.with(List.of(), List.of()).withGuarantees(failing.failures());
        Classes all = new Classes().with("ada", onlyGuarantee, "").with("bob", onlyGuarantee, "");

        assertThat(all.report().otherChecks()).extracting(SharedMistake::id).containsExactly("leave.check");
        assertThat(new Comments(new TreeMap<>(Map.of("leave.check", "Run it"))).on("ada", onlyGuarantee))
                .containsExactly("on leave.check: Run it");
    }

    @Test
    void unwrittenCodeSharesNoMistakeAndBreaksNoRule() {
        GradeReport stopped = Classes.graded(
                Outcome.CRASHED, check -> Messages.unwritten("TODO 9: leave"), Diagrams.of("sent"), Swim.item("leave"));
        ClassReport report = new Classes()
                .withStarter("ada")
                .withStarter("bob")
                .with("eve", stopped, "")
                .with("max", stopped, "")
                .report();

        assertThat(report.shared()).isEmpty();
        assertThat(report.otherChecks()).isEmpty();
        assertThat(report.rules()).isEmpty();
        assertThat(ClassMarkdown.of(report))
                .containsOnlyOnce(CohortPhrases.STARTERS + " `ada`, `bob`.")
                .doesNotContain("###");
    }

    private static GradeReport breaking(String clause, String task) {
        return report(Outcome.FAILED, Failure.ofRule(clause, "3", "another number", Optional.empty()), task);
    }

    private static GradeReport report(Outcome outcome, Failure failure, String task) {
        Message message = Messages.of(failure.rule().map(Swim::rule), failure);
        return Classes.graded(outcome, check -> message, Diagrams.of("sent"), Swim.item(task));
    }
}
