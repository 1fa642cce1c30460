package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In rumour, broadcast and quorum, a harmful bug breaks a guarantee, and a bug costs no points in unrelated tasks. */
@Tag("slow")
class ProtocolVerdictTest {

    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @CsvSource({
        "rumour, one-peer-counts-once, the-group-falls-quiet the-group-falls-quiet-with-expire",
        "rumour, a-late-copy-is-news, nobody-hears-twice-with-expire",
        "broadcast, a-prune-removes-the-peer, a-crash-loses-no-message the-tree-is-mended",
        "broadcast, gives-up-for-good, a-crash-loses-no-message",
        "broadcast, each-id-restarts-the-timer, the-tree-is-mended",
        "broadcast, numbers-of-two-bytes, every-message-is-delivered-once",
        "quorum, ready-with-each-echo, a-broadcast-costs-few-messages",
        "quorum, anybodys-certificate, bad-certificates-are-refused",
        "quorum, admitted-for-ever, bad-certificates-are-refused-with-lapse",
        "quorum, shuns-a-revoked-origin, all-deliver-or-none-with-lapse"
    })
    void aHarmfulBugBreaksOnlyTheGuaranteesThatItDefeats(String lab, String mutant, String checks) throws Ungradable {
        assertThat(grade(lab, mutant, Optional.of(Item.GUARANTEES)).guarantees())
                .filteredOn(CheckReport::breaksGuarantee)
                .map(check -> check.id().replace("guarantee.", ""))
                .containsExactly(checks.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"rumour, only-the-first-of-a-push, hear spread", "broadcast, a-prune-removes-the-peer, tree"})
    void laterTasksDoNotPayForAnEarlierBug(String lab, String mutant, String tasks) throws Ungradable {
        assertThat(grade(lab, mutant, Optional.empty()).items())
                .filteredOn(task -> !task.isFull())
                .map(task -> task.item().id())
                .containsExactly(tasks.split(" "));
    }

    private GradeReport grade(String lab, String mutant, Optional<Item> item) throws Ungradable {
        return new Grader(CheckCatalogue.of(Labs.of(lab)), SuiteSettings.outcomesOnly())
                .grade(subjects.load(subjects.find("mutant:" + mutant)), 1, item);
    }
}
