package gossipkit.tests.swim;

import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Leaves a SWIM member's probes unanswered in many situations, and passes each outcome to a check for classic mistake A
 * (no indirect probe) or C (no SUSPECT state).
 */
final class FailedProbes {

    /**
     * A probe after which its target is no longer ALIVE.
     *
     * @param actions those from the tick with the Ping until the target's state changed
     * @param hadCandidate whether another member is ALIVE, and so could have relayed
     * @param askedRelay whether a third member got a PingReq in a probe of the target since it last became ALIVE
     */
    record Failure(Peer target, MemberState state, Actions actions, boolean hadCandidate, boolean askedRelay) {}

    /** Suspicions last so long that nobody dies. */
    private static final GossipConfig CONFIG = GossipConfig.defaults().withSuspicionMultiplier(1000);

    private static final int PROBES = 7;

    private final SoloMember member;
    private final List<Peer> others;
    private final Consumer<Failure> judge;
    private final Set<MemberId> relayed = new HashSet<>();
    private Actions lastTick;
    private long incarnation;

    private FailedProbes(int task, long stream, GossipConfig config, int others, Consumer<Failure> judge) {
        this.others = Peer.numbers(2, others + 1);
        this.member = SoloMember.start(config, stream).forTask(task).among(this.others);
        this.judge = judge;
    }

    /** Short runs with 1, 2 and 5 peers: no relay, one, and enough. {@code judge} gets each failed probe. */
    static void playAmongFew(int task, Consumer<Failure> judge) {
        for (int others : List.of(1, 2, 5)) {
            new FailedProbes(task, 0, CONFIG, others, judge).play(0);
        }
    }

    /** No run has indirectProbes 1, where one relay too few would look like no indirect probe. */
    static void play(int task, long stream, Consumer<Failure> judge) {
        // stream picks the member's random numbers. 5 is the number of peers, and 130 that of calm periods.
        new FailedProbes(task, stream, CONFIG, 5, judge).play(130);
        new FailedProbes(task, stream, CONFIG, 2, judge).play(0);
        new FailedProbes(task, stream, CONFIG.withIndirectProbes(5).withProbeTimeout(Duration.ofMillis(800)), 4, judge)
                .play(0);
        new FailedProbes(task, stream, CONFIG.withIndirectProbes(2).withProbeInterval(Duration.ofSeconds(3)), 3, judge)
                .play(0);
        new FailedProbes(task, stream, CONFIG.withMaxPiggyback(2), 70, judge).play(0);
        GossipConfig fast = CONFIG.withProbeTimeout(Duration.ofMillis(30)).withProbeInterval(Duration.ofMillis(100));
        new FailedProbes(task, stream, fast, 3, judge).play(0);
        for (MemberState state : List.of(MemberState.SUSPECT, MemberState.DEAD, MemberState.LEFT)) {
            FailedProbes run = new FailedProbes(task, stream, CONFIG, 3, judge);
            List<Peer> failed = Peer.numbers(10, 17);
            run.member.among(failed).receive(Peer.number(2), Peer.sync(Peer.claims(failed, state, 0)));
            run.play(0);
        }
    }

    private void play(int calmPeriods) {
        lastTick = member.tick();
        Pinged.in(lastTick, "P1.one-ping-per-tick");
        for (int probe = 0; probe < PROBES; probe++) {
            ignoreNextPing(target -> Actions.NONE);
        }
        reviveAll();
        for (int period = 0; period <= calmPeriods; period++) {
            ackAndTick();
        }
        Peer extra = Peer.number(others.size() + 2);
        ignoreNextPing(target -> Actions.NONE);
        reviveAll();
        // Above 127, two equal Longs are not the same object.
        incarnation += 200;
        member.learns(others, incarnation);
        ackAndTick();
        ignoreNextPing(target -> member.receive(target, target.ping(1)));
        ignoreNextPing(target -> member.receive(extra, extra.pingReq(1, target.another())));
        ignoreNextPing(target -> member.receive(extra, extra.ack(0)));
        ignoreNextPing(target -> member.receive(extra, Peer.gossip(member.accusation())));
        // In a smaller cluster, code that picks relays first and filters them later might be left with none.
        if (others.size() > 3) {
            for (MemberState state : MemberState.values()) {
                ignoreNextPing(target -> member.receive(target.another(), Peer.gossip(extra.claim(state, 0))));
            }
        }
    }

    private Optional<Pinged> ping() {
        return Pinged.all(lastTick).findFirst();
    }

    private void ackAndTick() {
        ping().ifPresent(ping -> member.receive(ping.target(), ping.ack()));
        lastTick = member.nextTick();
    }

    /** Makes every peer that is no longer ALIVE in the member's view refute. */
    private void reviveAll() {
        Set<MemberId> alive = aliveOthers();
        List<Peer> suspects =
                others.stream().filter(peer -> !alive.contains(peer.id())).toList();
        if (!suspects.isEmpty()) {
            member.learns(suspects, ++incarnation);
            suspects.forEach(peer -> relayed.remove(peer.id()));
        }
        if (ping().filter(ping -> suspects.contains(ping.target())).isPresent()) {
            ackAndTick();
        }
    }

    private void ignoreNextPing(Function<Peer, Actions> meanwhile) {
        reviveAll();
        for (int skipped = 0; skipped < 2 && target().isEmpty(); skipped++) {
            ackAndTick();
        }
        target().ifPresent(target -> {
            Actions actions = lastTick.and(Actions.ifWritten(() -> meanwhile.apply(target)))
                    .and(member.advance(member.config().probeTimeout()));
            boolean judged = judgeIfFailed(target, actions);
            lastTick = member.nextTick();
            if (!judged) {
                judgeIfFailed(target, actions.and(lastTick));
            }
        });
    }

    private Optional<Peer> target() {
        return ping().map(Pinged::target)
                .filter(peer -> others.contains(peer) && aliveOthers().contains(peer.id()));
    }

    private boolean judgeIfFailed(Peer target, Actions actions) {
        if (actions.sends(PingReq.class).stream().anyMatch(send -> isRelay(send.to(), target))) {
            relayed.add(target.id());
        }
        Optional<MemberState> state = member.state(target).filter(held -> held != MemberState.ALIVE);
        state.ifPresent(held -> judge.accept(
                new Failure(target, held, actions, !aliveOthers().isEmpty(), relayed.contains(target.id()))));
        return state.isPresent();
    }

    private boolean isRelay(Address address, Peer target) {
        return !address.equals(target.address())
                && !address.equals(member.self().address());
    }

    private Set<MemberId> aliveOthers() {
        return member.allMembers().stream()
                .filter(one -> one.state() == MemberState.ALIVE
                        && !one.id().equals(member.self().id()))
                .map(Member::id)
                .collect(Collectors.toSet());
    }
}
