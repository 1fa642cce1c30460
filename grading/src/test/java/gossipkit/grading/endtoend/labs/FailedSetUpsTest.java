package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.mutants.FilePatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bug may keep a check from reaching its situation. The check must not name the rule of that situation then. */
@Tag("ci")
class FailedSetUpsTest {

    private static final Path EDITS = Path.of("src/test/resources/failed-set-ups");

    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @CsvSource(textBlock = """
            own-news-is-no-news, spread.everybody-hears-once-and-then-it-is-quiet, H1
            forgets-what-has-cooled, spread.nobody-is-missed-if-messages-are-lost, C2
            pushes-once-and-stops, expire.a-tick-forgets-even-if-nobody-is-there, C1
            whoever-brings-news-stays-lazy, announcements.a-peer-that-has-become-eager-is-told-of-what-waits, B2
            only-the-speaker-announces, peers.the-dead-are-told-nothing, B3
            merge-keeps-everything, answer.a-client-goes-on-at-another-replica, V1
            blind-write-overwrites, answer.an-answer-claims-nothing-that-was-not-shown, V1
            blind-write-overwrites, conflict.reading-changes-nothing, V1
            blind-write-overwrites, restart.a-write-after-a-restart-replaces-nothing, V1
            merge-drops-what-both-hold, restart.another-replica-replaces-a-lost-disk, V1
            merge-adds-the-counts, deltas.counts-travel-too, C3
            merge-is-a-union, deltas.an-add-tells-which-dots-it-replaced, M1
            a-gap-is-closed, normal_form.a-closed-gap-leaves-the-cloud, M2
            a-delta-is-the-whole-state, normal_form.a-closed-gap-leaves-the-cloud, D1
            digest-has-the-own-shape, digest.a-hidden-item-shows-in-a-later-digest, D1
            one-sync-at-a-time, faults.an-answer-leads-a-life-of-its-own, S1
            """)
    void aCheckNamesTheRuleThatAMutantBreaks(String mutant, String check, String rule) throws Ungradable {
        CheckResult result = run(subjects.load("mutant:" + mutant), check, 1);

        assertThat(result.failure().flatMap(Failure::rule)).contains(rule);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            broadcast, nobody-becomes-lazy, announcements.ids-travel-together-and-once, B5.sender-becomes-lazy
            broadcast, nobody-becomes-lazy, peers.what-was-returned-stays-as-it-was, B5.sender-becomes-lazy
            broadcast, never-asks, repair.who-is-asked-becomes-eager, G2.a-holder-is-asked
            broadcast, never-asks, peers.the-dead-are-not-asked, G2.a-holder-is-asked
            rumour, nothing-is-shown-as-hot, replay.what-is-returned-does-not-change-later, V1.hot-names-the-hot
            rumour, silent-ticks, replay.the-same-seed-gives-the-same-run, P1.hot-rumours-are-pushed
            swim, asks-for-the-forgotten, ping_ack.a-forgotten-target-breaks-nothing, R1.forgotten-target
            swim, keeps-the-dead, ping_ack.a-forgotten-target-breaks-nothing, P4.target-has-changed
            swim, ignores-deaths, ping_ack.a-forgotten-target-breaks-nothing, M1.greater-claim-wins
            swim, ignores-gossip, refutation.whoever-restarts-is-one-of-the-cluster-again, S1.is-refuted
            swim, merges-one-claim, indirect_probe.silence-asks-the-relays, M1.new-member-is-stored
            """)
    void aCheckNamesTheClauseThatAnEditBreaks(String lab, String edit, String check, String clause)
            throws IOException, Ungradable {
        CheckResult result = run(edited(Labs.of(lab), edit), check, 1);

        assertThat(result.failure().flatMap(Failure::clause)).contains(clause);
    }

    @Test
    void aSlowRepairIsNotTakenForALostMessage() throws IOException, Ungradable {
        LoadedSubject slow = edited(Labs.of("broadcast"), "fixed-graft-timeout");

        for (long seed = 1; seed <= 5; seed++) {
            CheckResult result = run(slow, "deaths.whatever-happens-the-living-hear-and-a-tree-is-left", seed);

            assertThat(result.failure()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void aStrangerThatLeftMayStayOutOfASyncAlsoIfItIsStoredAsDead() throws IOException, Ungradable {
        LoadedSubject subject = edited(Labs.of("swim"), "stores-left-as-dead");

        CheckResult result = run(subject, "bootstrap.sync-request-is-answered-with-the-whole-view", 1);

        assertThat(result.failure()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            draws-nobody, indirect_probe.everyone-is-asked-sometimes
            draws-nobody, fanout_limit.everyone-is-told-sometimes
            ignores-gossip, fanout_limit.everyone-is-told-sometimes
            """)
    void aHintDoesNotAssumeThatReceiversWereDrawn(String edit, String check) throws IOException, Ungradable {
        CheckResult result = run(edited(Labs.of("swim"), edit), check, 1);

        assertThat(CheckReport.of(result).hints().get(0)).contains("at all").doesNotContain("Your draws");
    }

    /** The hints of the bonus belong to a check and not to a clause, so they have to fit a wrong view too. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            stores-left-as-dead, anti_entropy.the-dead-are-asked-and-the-gone-are-not, after claims that
            ignores-suspicions, piggyback_priority.compulsory-copies-come-before-the-news, after a claim that
            ignores-deaths, piggyback_priority.a-smaller-cluster-needs-fewer-sends, and claims that
            ignores-suspicions, dynamic_suspicion.an-unconfirmed-suspicion-lasts-six-times-as-long, should last
            ignores-suspicions, dynamic_suspicion.a-new-suspicion-begins-afresh, should last
            ignores-deaths, dynamic_suspicion.the-timeout-follows-the-size, after claims that
            merges-one-claim, auto_tune.the-size-rules-fanout-and-interval, after a Sync
            ignores-deaths, auto_tune.only-the-alive-count, after claims that
            ignores-deaths, auto_tune.the-false-alarms-are-those-of-an-observer, after claims that
            """)
    @Tag("weekly")
    void aBonusCheckDoesNotAssumeThatAClaimWasStored(String edit, String check, String words)
            throws IOException, Ungradable {
        CheckResult result = run(swimWithBonus(edit), check, 1);

        assertThat(result.failure().flatMap(Failure::expected).orElseThrow()).contains(words);
        assertThat(CheckReport.of(result).hints().get(1)).startsWith("If allMembers()");
    }

    private LoadedSubject swimWithBonus(String edit) throws IOException, Ungradable {
        Lab swim = Labs.of("swim");
        String diff = Files.readString(EDITS.resolve("swim/" + edit + ".diff"));
        return subjects.load(new SubjectSources(
                edit,
                swim,
                FilePatch.applyAll(diff, subjects.reference(swim).sources().files())));
    }

    private LoadedSubject edited(Lab lab, String edit) throws IOException, Ungradable {
        return subjects.load(EditedReference.with(edit, lab, List.of(EDITS.resolve(lab + "/" + edit + ".diff"))));
    }

    private static CheckResult run(LoadedSubject subject, String check, long seed) {
        CheckCatalogue checks = CheckCatalogue.of(subject.lab());
        subject.budget().renew();
        return new Suite(checks, SuiteSettings.outcomesOnly())
                .run(subject, seed, List.of(checks.check(check).orElseThrow()), Progress.NONE)
                .checks()
                .get(0);
    }
}
