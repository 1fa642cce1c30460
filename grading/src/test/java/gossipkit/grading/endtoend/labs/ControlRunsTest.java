package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The classes of quorum and seal have no view. Their mistakes show in a later call, and control runs find the cause. */
@Tag("weekly")
class ControlRunsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            quorum, strangers-vote,                admit.any-history,               A1.sender-is-a-member
            quorum, a-revocation-takes-votes-back, lapse.any-history,               A4.counted-stays-counted
            quorum, revokes-the-holder,            lapse.any-history,               A3.good-certificate-passes
            quorum, shuns-a-revoked-origin,        lapse.any-history,               A5.the-member-goes-on
            quorum, echoes-need-the-propose,       ready.any-history,               V2.whatever-was-proposed
            quorum, own-echo-counts-at-once,       ready.any-history,               S1.own-vote-on-arrival
            quorum, slots-wait-in-line,            deliver.any-history,             D2.slots-do-not-wait
            quorum, never-joins,                   ready.any-history,
            seal,   strangers-are-forgers,         forged.any-history-of-strangers, A1.stranger
            seal,   strangers-are-forgers,         forged.no-history-breaks-a-gate,
            seal,   remembers-the-stale,           unpoisoned.any-history,          A6.a-refusal-leaves-nothing
            seal,   remembers-by-neighbour,        window.any-history,              A7
            seal,   charges-the-origin,            limits.any-history,              L2.limit-of-a-neighbour
            seal,   a-bucket-has-no-rim,           limits.any-history,              L1.no-more-than-the-rate
            seal,   repetitions-cost-a-token,      limits.any-history,              L3.only-a-check-costs
            seal,   signs-without-lengths,         seal.any-messages,               S2.lengths
            """)
    void aHistoryNamesTheCauseAndFailsNoOtherTask(String labId, String mutant, String check, String clause)
            throws Ungradable {
        Lab lab = Labs.of(labId);
        CheckCatalogue checks = CheckCatalogue.of(lab);
        LoadedSubject subject = new Subjects(new KitFolder(Path.of(".."))).load("mutant:" + mutant);

        CheckResult result = new Suite(checks, SuiteSettings.explaining())
                .run(subject, 1, List.of(checks.check(check).orElseThrow()), Progress.NONE)
                .checks()
                .get(0);

        assertThat(result.passed()).isEqualTo(clause == null);
        assertThat(result.failure().flatMap(Failure::clause).orElse(null)).isEqualTo(clause);
    }
}
