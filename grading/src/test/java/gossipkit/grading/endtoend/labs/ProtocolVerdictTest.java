package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the labs with messages, a harmful bug breaks a guarantee, and a bug costs no points in unrelated tasks. */
@Tag("ci")
class ProtocolVerdictTest {

    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @CsvSource({
        "rumour, one-peer-counts-once, the-group-falls-quiet the-group-falls-quiet-with-expire",
        "rumour, a-known-heats-what-is-cold, the-group-falls-quiet",
        "rumour, a-late-copy-is-news, nobody-hears-twice-with-expire",
        "broadcast, a-prune-removes-the-peer, a-crash-loses-no-message the-tree-is-mended",
        "broadcast, gives-up-for-good, a-crash-loses-no-message a-crash-loses-no-message-with-peers",
        "broadcast, each-id-restarts-the-timer, the-tree-is-mended",
        "broadcast, numbers-of-two-bytes, every-message-is-delivered-once",
        "rumour, keeps-the-ids-for-ever, the-group-falls-quiet-with-expire",
        "broadcast, newcomers-hear-old-news, every-message-is-delivered-once-with-peers",
        "repair, the-first-difference-only, every-write-reaches-all-replicas",
        "repair, deletions-look-like-empty-values, a-deleted-key-stays-deleted",
        "repair, repairs-are-not-hashed, every-write-reaches-all-replicas every-write-reaches-all-replicas-with-faults",
        "quorum, a-full-payload-is-refused, honest-broadcasts-are-delivered-with-flood",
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            announcement.ids()) {        | announcement.ids()) { if (memory.payload(id).isPresent()) break;
            announcement.ids()) {        | announcement.ids().stream().limit(64).toList()) {
            settings.graftTimeout()));   | settings.graftTimeout())); } else if (memory.payload(id).isEmpty()) { break;
            """)
    void aRepairThatFailsOnlyInABurstLosesMessages(String before, String after) throws Ungradable {
        assertThat(brokenByEdit("broadcast", before, after)).contains("guarantee.a-crash-loses-no-message");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rumour | times + 1 < settings    | times + 1 >= settings                       | the-group-falls-quiet
            rumour | pullEvery() == 0        | pullEvery() == 1                            | everybody-hears
            rumour | Pull(held.keySet())     | Pull(held.size() > 64 ? hot() : held())     | the-group-falls-quiet
            rumour | missing.isEmpty()       | pull.held().size() >= held.size()           | everybody-hears
            broadcast | settings.graftTimeout() | settings.graftTimeout().withSeconds(0)   | a-broadcast-is-cheap
            quorum | if (payload.size() >    | if (payload.size() == 0 ^ payload.size() >  | honest-broadcasts-are-delivered
            quorum | > 2 * group.faults()    | > Math.max(2, 2 * group.faults())           | honest-broadcasts-are-delivered
            repair | length() == depth       | length() == Math.min(2, depth)              | every-write-reaches-all-replicas
            """)
    void aBugThatNeedsOtherSettingsOrInputsBreaksAGuarantee(String lab, String before, String after, String guarantee)
            throws Ungradable {
        assertThat(brokenByEdit(lab, before, after)).contains("guarantee." + guarantee);
    }

    @ParameterizedTest
    @CsvSource({"one-id-of-each-announcement, false", "gives-up-for-good, true"})
    void givingUpIsBlamedOnlyIfTheRunShowsIt(String mutant, boolean blamed) throws Ungradable {
        List<String> rules = grade("broadcast", mutant, Optional.empty()).failures().stream()
                .flatMap(check ->
                        check.message().flatMap(message -> message.failure().rule()).stream())
                .toList();

        assertThat(rules).isNotEmpty();
        assertThat(rules.contains("G3")).as("G3 among %s", rules).isEqualTo(blamed);
    }

    private List<String> brokenByEdit(String name, String before, String after) throws Ungradable {
        Lab lab = Labs.of(name);
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(lab).sources().base().files());
        assertThat(String.join("", files.values())).containsOnlyOnce(before);
        files.replaceAll((file, source) -> source.replace(before, after));
        GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                .grade(
                        subjects.load(new SubjectSources("the edited reference", lab, files)),
                        1,
                        Optional.of(Item.GUARANTEES));
        return report.guarantees().stream()
                .filter(CheckReport::breaksGuarantee)
                .map(CheckReport::id)
                .toList();
    }

    private GradeReport grade(String lab, String mutant, Optional<Item> item) throws Ungradable {
        return new Grader(CheckCatalogue.of(Labs.of(lab)), SuiteSettings.outcomesOnly())
                .grade(subjects.load(subjects.find("mutant:" + mutant)), 1, item);
    }
}
