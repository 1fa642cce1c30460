package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandNoSymptom;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.RunState;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import gossipkit.tests.swim.model.Symptom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 5: before it suspects a silent member, a member asks others to try. */
@Checks(value = "indirect_probe", builtIn = true)
public class IndirectProbeChecks {

    private static final int TASK = 5;

    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(1000);

    @Property(tries = 10)
    @Check(rules = "P4")
    void silenceAsksTheRelays(@ForAll @IntRange(min = 1, max = 4) int relays) {
        RunState.withDefaultSeed(() -> demandRelays(relays));
    }

    private static void demandRelays(int relays) {
        demandNoSuspicionWithoutRelays();
        GossipConfig config = GossipConfig.defaults().withIndirectProbes(relays);
        Scene.demandExplained(
                () -> demandRequests(config),
                () -> Scene.judging(config, TASK, "P4")
                        .learns(Peer.numbers(2, 6))
                        .ticks(1)
                        .pass(config.probeTimeout()));
    }

    private static void demandRequests(GossipConfig config) {
        SoloMember member = SoloMember.start(config).among(Peer.numbers(2, 6));
        Pinged ping = Pinged.in(member.tick(), "P1.one-ping-per-tick");
        List<PingReq> requests = member.advance(member.config().probeTimeout()).messages(PingReq.class);
        demand("P4.relays-are-asked", !requests.isEmpty(), "PingReqs at probeTimeout", "no PingReq");
        boolean forTarget = requests.stream()
                .allMatch(request -> request.target().equals(ping.target().id()));
        demand("P4.ping-req-fields", forTarget, "PingReqs for " + ping.target() + ", which has not answered", requests);
    }

    /** Classic mistake A. Too few PingReqs, or late ones, are other mistakes. */
    private static void demandNoSuspicionWithoutRelays() {
        SoloMember member = SoloMember.start().among(Peer.numbers(2, 6));
        Actions actions = member.tick();
        Peer target = Pinged.in(actions, "P1.one-ping-per-tick").target();
        CheckStep step = CheckStep.begin();
        actions = actions.and(member.advance(member.config().probeTimeout()));
        for (int periods = 0; periods < 3 && actions.sends(PingReq.class).isEmpty(); periods++) {
            Optional<MemberState> held = member.state(target).filter(state -> state != MemberState.ALIVE);
            // A member that knows nobody but the target has no relay to ask, and P4 demands the suspicion at once.
            if (held.isPresent()
                    && Peer.numbers(2, 6).stream()
                            .allMatch(peer ->
                                    peer.equals(target) || member.state(peer).isEmpty())) {
                throw new RuleBroken("M1.new-member-is-stored", "node2..node6 in allMembers()", "only " + target);
            }
            step.judge(() -> demandNoSymptom(
                    "P4.relays-are-asked",
                    held.isPresent(),
                    "PingReqs for " + target + " before it is suspected",
                    "no PingReq, and " + target + " " + held.orElse(MemberState.ALIVE)));
            step = CheckStep.begin();
            actions = member.nextTick();
        }
    }

    /** Classic mistake A, in other probes than the first. */
    @Example
    @Check(rules = "P4")
    void nobodyIsSuspectedWithoutRelays() {
        RunState.withDefaultSeed(
                () -> SkippedRelays.demandNoneExceptByChance(IndirectProbeChecks::demandRelaysInEachProbe));
    }

    private static void demandRelaysInEachProbe(long stream) {
        FailedProbes.play(
                TASK,
                stream,
                probe -> demandNoSymptom(
                        "P4.relays-are-asked",
                        probe.hadCandidate() && !probe.askedRelay(),
                        "PingReqs for " + probe.target() + " before it is suspected",
                        "no PingReq to a relay, and " + probe.target() + " " + probe.state()));
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "P4")
    void noHistorySkipsTheRelays(@ForAll(supplier = Histories.class) List<Move> history) {
        SkippedRelays.demandNoneExceptByChance(
                stream -> Histories.demandNo(Symptom.NO_INDIRECT_PROBE, Histories.withStream(history, stream)));
    }

    @Property(tries = 20)
    @Check(rules = "P4", direct = true)
    void relaysAreDistinctAliveOthers(
            @ForAll @IntRange(min = 1, max = 5) int relays, @ForAll @Size(min = 1, max = 7) List<MemberState> states) {
        Scene scene = Scene.start(PATIENT.withIndirectProbes(relays)).learns(Peer.numbers(2, states.size() + 2));
        for (int index = 0; index < states.size(); index++) {
            scene.hears(Peer.number(index + 2).claim(states.get(index), 1));
        }
        scene.ticks(1).pass(scene.config().probeTimeout());

        List<String> candidates = new ArrayList<>(scene.others(MemberState.ALIVE));
        candidates.removeAll(scene.actions().receivers(Ping.class));
        scene.expect(() -> assertThat(scene.actions().receivers(PingReq.class))
                .as("the relays")
                .doesNotHaveDuplicates()
                .isSubsetOf(candidates));
    }

    /**
     * Each run asks 1 of the 4 that are not pinged. Whom the first tick pings is free, so only those count that are not
     * pinged in 100 runs or more. One of them is never asked with probability 5 x (3/4)^100 at most.
     */
    @Example
    @Check(rules = "P4", falseAlarm = 1.7e-12)
    void everyoneIsAskedSometimes() {
        List<String> pinged = new ArrayList<>();
        Set<String> asked = new HashSet<>();
        for (int run = 0; run < 150; run++) {
            SoloMember member = SoloMember.start(GossipConfig.defaults().withIndirectProbes(1), run)
                    .among(Peer.numbers(2, 6));
            pinged.addAll(member.tick().receivers(Ping.class));
            asked.addAll(member.advance(member.config().probeTimeout()).receivers(PingReq.class));
        }
        List<String> leftOut = Peer.numbers(2, 6).stream()
                .map(Peer::toString)
                .filter(name -> !asked.contains(name) && Collections.frequency(pinged, name) <= 50)
                .toList();
        demand(
                "P4.random-relays",
                leftOut.isEmpty(),
                "each candidate as a relay in one of 150 runs with different random numbers",
                "never a PingReq to " + leftOut);
    }

    @Property(tries = 8)
    @Check(rules = {"P4", "P6"})
    void oneAnswerThroughARelayIsEnough(@ForAll @IntRange(min = 1, max = 499) int laterMillis) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 4));
        Pinged ping = scene.probe();
        scene.pass(scene.config().probeTimeout().plusMillis(laterMillis));
        scene.receive(ping.target().another(), ping.ack());
        scene.ticks(1);

        scene.expect(
                "P6",
                () -> assertThat(scene.held(ping.target()).state())
                        .as("the state of %s after an Ack through a relay", ping.target())
                        .isEqualTo(MemberState.ALIVE));
    }

    @Property(tries = 12)
    @Check(rules = "P6")
    void anAckThatDoesNotFitIsIgnored(@ForAll boolean fromAnother, @ForAll @IntRange(min = 1, max = 1000) int apart) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 5));
        Pinged ping = scene.probe();
        Peer sender = fromAnother ? ping.target().another() : ping.target();
        for (long wrong : fromAnother ? List.of(0L) : List.of(-(long) apart, (long) apart)) {
            scene.receive(sender, sender.ack(ping.seq() + wrong));
        }
        scene.ticks(1);

        scene.expect(() -> assertThat(scene.held(ping.target()).state())
                .as("the state of %s after Acks that do not fit", ping.target())
                .isEqualTo(MemberState.SUSPECT));
    }

    @Property(tries = 2)
    @Check(rules = {"P4", "P7"})
    void aBrokenLinkIsBridged(@ForAll @IntRange(min = 3, max = 6) int members, @ForAll @IntRange(max = 1000) int seed) {
        Cluster cluster =
                new Cluster(Cluster.talkative(members, seed), Invariants.nobodySuspected("P4.broken-link-is-bridged"));
        cluster.introduceAll().runForSeconds(3).act(running -> {
            running.cut(1, 2);
            running.cut(2, 1);
        });
        cluster.runForSeconds(20).demandAllAlive("P4.broken-link-is-bridged");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"P4", "P6"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
