package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.StateTable;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.labs.SwimVerdictTest.Slip;
import gossipkit.tests.swim.model.Clause;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A failure of a SWIM class names the clause that its mistake breaks, not one that breaks as a consequence. */
@Tag("ci")
class SwimClausesTest {

    private final Subjects subjects = new Subjects();
    private final CheckCatalogue catalogue = CheckCatalogue.of(Swim.LAB);

    @Test
    void theCardHasEachClauseOfTheModel() {
        assertThat(Swim.LAB.clauses().keySet())
                .containsAll(Stream.of(Clause.values()).map(Clause::id).toList());
    }

    static Stream<Arguments> slipsAtLimits() {
        return Stream.of(
                arguments(
                        new Slip(
                                "caps a suspicion at a day",
                                "Timers",
                                "out.schedule(name, delay);",
                                "out.schedule(name, delay.toDays() > 0 ? Duration.ofDays(1) : delay);"),
                        "suspicion_timeout.any-history",
                        "T2.delay"),
                arguments(
                        new Slip(
                                "ignores a claim at the highest incarnation",
                                "Membership",
                                "> INCARNATION_MAX",
                                ">= INCARNATION_MAX"),
                        "refutation.incarnations-that-could-not-be-outbid-are-ignored",
                        "M5"),
                arguments(
                        new Slip(
                                "does not refute at the highest incarnation",
                                "Myself",
                                "> Membership.INCARNATION_MAX",
                                ">= Membership.INCARNATION_MAX"),
                        "refutation.incarnations-that-could-not-be-outbid-are-ignored",
                        "M5"),
                arguments(
                        new Slip(
                                "reuses the names of running timers",
                                "Timers",
                                "lastNumber++;",
                                "lastNumber = (lastNumber + 1) % 3000;"),
                        "dead_transition.no-order-ends-a-new-suspicion-by-an-old-timer",
                        "T3.timer-of-one-suspicion"));
    }

    static Stream<Arguments> slips() {
        return Stream.of(
                arguments(
                        new Slip(
                                "has no case for a PingReq for itself",
                                "GossipProtocol",
                                "request.target().equals(self.id())",
                                "request.target() == null"),
                        "ping_ack.a-relay-pings-only-whom-it-holds-active",
                        "P3.ping-req-for-itself"),
                arguments(
                        new Slip(
                                "suspects for a relayed Ping",
                                "FailureDetector",
                                "relays.closeSentUntil(lastPeriod);",
                                "relays.closeSentUntil(lastPeriod).forEach(relay -> membership.suspect(relay.target(), 0, out));"),
                        "ping_ack.any-history",
                        "P7.relay-does-not-probe"),
                arguments(
                        new Slip(
                                "repeats a compulsory claim",
                                "BroadcastQueue",
                                "return new ArrayList<>(taken.values());",
                                "return java.util.stream.Stream.concat(taken.values().stream(), compulsory.stream()).limit(maxPiggyback).toList();"),
                        "metadata_propagation.any-history",
                        "G1.one-update-per-member"),
                arguments(
                        new Slip("passes on dead strangers", "Dissemination", "belief.mayBePassedOn() ||", "true ||"),
                        "bootstrap.sync-request-is-answered-with-the-whole-view",
                        "M4.dead-stranger-is-not-passed-on"),
                arguments(
                        new Slip(
                                "kills after a failed probe",
                                "Membership",
                                "merge(held.as(MemberState.SUSPECT), out);",
                                "merge(held.as(MemberState.DEAD), out);"),
                        "suspicion_timeout.silence-makes-a-suspect",
                        "T1"),
                arguments(
                        new Slip(
                                "puts no news into a Ping",
                                "FailureDetector",
                                "new Ping(seq, self.id(), dissemination.piggyback(first))",
                                "new Ping(seq, self.id(), first.isEmpty() ? first : dissemination.piggyback(first))"),
                        "metadata_propagation.any-history",
                        "G2.ping-carries-news"),
                arguments(
                        new Slip(
                                "keeps each claim that it has queued",
                                "BroadcastQueue",
                                "public void add(MemberUpdate claim) {",
                                """
                                public void add(MemberUpdate claim) { queued.add(claim); store(claim); }
                                private final List<MemberUpdate> queued = new ArrayList<>();
                                private void store(MemberUpdate claim) {"""),
                        "metadata_propagation.any-history",
                        "G2.older-claim-is-removed"));
    }

    @ParameterizedTest
    @MethodSource({"slips", "slipsAtLimits"})
    void aFailureNamesTheClauseOfTheMistake(Slip slip, String check, String clause) throws Ungradable {
        assertThat(failureOf(run(slip, check)).clause()).contains(clause);
    }

    @Test
    void aTimerThatPollsIsToldThatItIsLate() throws Ungradable {
        Slip polls = new Slip("looks every 300 ms", "Timers", "lastNumber++;", """
        Duration step = Duration.ofMillis(300);
        if (purpose.startsWith("suspicion") && !delay.equals(step)) {
            Duration rest = delay.minus(step);
            schedule(purpose, step, rest.isNegative() ? task : later -> schedule(purpose, rest, task, later), out);
            return;
        }
        lastNumber++;""");

        CheckReport check = run(polls, "suspicion_timeout.the-time-to-refute-grows-with-the-cluster");

        assertThat(failureOf(check).clause()).contains("T2.timer-is-scheduled");
        assertThat(check.hints().get(0)).contains("polls is late");
    }

    @Test
    void aSuspicionInEachGossipToTheSuspectIsNoMistakeOfTheMerge() throws Ungradable {
        Slip slip = new Slip(
                "takes T6 for a rule of Gossip",
                "Dissemination",
                "new Gossip(piggyback(List.of()))",
                "new Gossip(piggyback(compulsory(receiver.id(), out)))");

        assertThat(run(slip, "refutation.any-history").passed()).isTrue();
        assertThat(failureOf(run(slip, "metadata_propagation.any-history")).rule())
                .contains("G2");
    }

    @Test
    void theOrderOfTheViewIsNoMistakeOfASync() throws Ungradable {
        Slip unsorted = new Slip(
                "sorts backwards",
                "Membership",
                "Comparator.comparing(Member::id)",
                "Comparator.comparing(Member::id).reversed()");

        assertThat(run(unsorted, "bootstrap.sync-request-is-answered-with-the-whole-view")
                        .passed())
                .isTrue();
    }

    @Test
    void theTableKeepsWhatTheModelExpectedBeforeItFollowedTheClass() throws Ungradable {
        Slip slip = new Slip("ignores Acks", "FailureDetector", "probes.answeredBy(ack);", "");

        StateTable table = run(slip, "ping_ack.an-ack-ends-the-probe").state().orElseThrow();

        assertThat(table.entries())
                .filteredOn(StateTable.Entry::differs)
                .map(StateTable.Entry::cells)
                .containsExactly(List.of("SUSPECT@0", "ALIVE@0"));
    }

    @Test
    void aDeathInAClusterComesWithAPossibleCause() throws Ungradable {
        Slip slip = new Slip(
                "answers in the asker's name", "GossipProtocol", "new Ack(seq, self.id(),", "new Ack(seq, asker,");

        CheckReport check = run(slip, "dead_transition.without-loss-only-the-crashed-are-dead");

        assertThat(check.showsClassicMistake()).isTrue();
        assertThat(failureOf(check).found()).contains("A possible cause", "rule P3");
    }

    private static Failure failureOf(CheckReport check) {
        return check.message().orElseThrow().failure();
    }

    private CheckReport run(Slip slip, String check) throws Ungradable {
        return CheckReport.of(new Suite(catalogue, SuiteSettings.explaining())
                .run(slip.load(subjects), 1, List.of(catalogue.check(check).orElseThrow()), Progress.NONE)
                .checks()
                .get(0));
    }
}
