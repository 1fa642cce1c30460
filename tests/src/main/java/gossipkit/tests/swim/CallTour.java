package gossipkit.tests.swim;

import gossipkit.sim.ProtocolCrash;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberState;
import gossipkit.tests.CheckStep;
import gossipkit.tests.swim.RefutationChecks.Carrier;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Makes every kind of call on one SWIM member, so that {@link Growth} can measure what the member sends: with much news
 * queued, after many periods, and among many failed members.
 */
final class CallTour {

    private static final Peer SENDER = Peer.number(2);
    private static final Peer TARGET = Peer.number(3);
    private static final Peer CHANGING = Peer.number(5);

    private final SoloMember member;
    private final BiConsumer<String, Actions> observer;
    private final List<Peer> others;
    private int lastNumber;
    private long incarnation;

    /** @param observer gets a description of each call, and the actions of the call and of the next period's timers */
    CallTour(GossipConfig config, int others, BiConsumer<String, Actions> observer) {
        this.member = SoloMember.start(config.withSuspicionMultiplier(15));
        this.observer = observer;
        this.lastNumber = others + 1;
        this.others = Peer.numbers(2, lastNumber);
    }

    /** Returns the crash that ended the tour, if any, so that it hides nothing that was observed before. */
    Optional<ProtocolCrash> play(int calmPeriods) {
        try {
            observe("bootstrap with one seed", () -> member.bootstrap(List.of(SENDER.address())));
            observe("the first Sync", () -> member.learns(others));
            everyCall();
            call("waiting for the suspicions to end", () -> member.advance(Duration.ofSeconds(70)));
            for (int period = 0; period < calmPeriods; period++) {
                call("a tick", () -> answerPings(member.tick()));
            }
            everyCall();
            int sixth = others.size() / 6;
            for (MemberState state : List.of(MemberState.SUSPECT, MemberState.DEAD, MemberState.LEFT)) {
                sync(others.subList(state.ordinal() * sixth, (state.ordinal() + 1) * sixth), state);
            }
            everyCall();
            sync(others, MemberState.ALIVE);
            call("leave()", member::leave);
            call("a tick after leave()", member::tick);
            everyMessage();
            new CallTour(member.config(), others.size(), observer).everyChange();
            return Optional.empty();
        } catch (ProtocolCrash crash) {
            return Optional.of(crash);
        }
    }

    private void everyCall() {
        for (int period = 0; period < 3; period++) {
            call("a tick whose Ping gets no Ack", member::tick);
        }
        call("a tick", () -> answerPings(member.tick()));
        everyMessage();
        call("updateMetadata", () -> member.updateMetadata("role", "follower"));
        call("updateMetadata", () -> member.updateMetadata("role", "leader"));
        call("bootstrap with one seed", () -> member.bootstrap(List.of(SENDER.address())));
        call("a tick", () -> answerPings(member.tick()));
    }

    /** Takes one peer from each state to each: at the same incarnation, and at a higher one from a new address. */
    private void everyChange() {
        member.learns(others);
        for (MemberState from : MemberState.values()) {
            for (MemberState to : MemberState.values()) {
                receive(SENDER, Peer.gossip(CHANGING.claim(from, nextIncarnation())));
                receive(SENDER, Peer.gossip(CHANGING.claim(to, incarnation)));
                receive(SENDER, Peer.gossip(CHANGING.claim(from, nextIncarnation())));
                receive(CHANGING.moved(), Peer.gossip(CHANGING.moved().claim(to, nextIncarnation())));
            }
        }
    }

    private void everyMessage() {
        for (Carrier carrier : Carrier.values()) {
            Peer newcomer = Peer.number(++lastNumber);
            receive(newcomer, carrier.message(member.self(), newcomer, newcomer.alive(0)));
            receive(SENDER, carrier.message(member.self(), SENDER, member.self().suspect(nextIncarnation())));
        }
        Peer stranger = Peer.number(++lastNumber);
        receive(stranger, stranger.ping(1));
        receive(SENDER, SENDER.pingReq(1, stranger));
        for (MemberState state : MemberState.values()) {
            receive(SENDER, Peer.gossip(member.self().claim(state, nextIncarnation())));
            receive(SENDER, Peer.gossip(CHANGING.claim(state, nextIncarnation())));
            receive(CHANGING, CHANGING.ping(incarnation));
            receive(SENDER, SENDER.pingReq(incarnation, CHANGING));
        }
        receive(SENDER, Peer.gossip(member.self().suspect(0), CHANGING.alive(0)));
        call("a PingReq whose target is silent", () -> member.receive(SENDER, SENDER.pingReq(2, TARGET)));
    }

    /** Returns an incarnation above any that a refutation, updateMetadata and leave can have reached meanwhile. */
    private long nextIncarnation() {
        incarnation += 4;
        return incarnation;
    }

    private void sync(List<Peer> peers, MemberState state) {
        call("a Sync", () -> member.receive(SENDER, Peer.sync(Peer.claims(peers, state, nextIncarnation()))));
    }

    private void receive(Peer from, GossipMessage message) {
        call("receiving " + Wording.of(message), () -> answerPings(member.receive(from, message)));
    }

    /** Answers three at most, so that a member that pings everybody costs few calls. */
    private Actions answerPings(Actions actions) {
        return Pinged.all(actions)
                .limit(3)
                .map(ping -> member.receive(ping.target(), ping.ack()))
                .reduce(actions, Actions::and);
    }

    private void call(String description, Supplier<Actions> call) {
        observe(description, () -> Actions.ifWritten(call));
    }

    private void observe(String description, Supplier<Actions> call) {
        CheckStep.begin()
                .judge(() -> observer.accept(
                        description,
                        call.get()
                                .and(Actions.ifWritten(
                                        () -> member.advance(member.config().probeInterval())))));
    }
}
