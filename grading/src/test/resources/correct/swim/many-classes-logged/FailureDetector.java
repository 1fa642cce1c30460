package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

final class FailureDetector {

    record Probe(long seq, MemberId target, long incarnation, Instant sentAt) implements OpenPings.OpenPing {}

    private record Relay(long seq, Address requester, PingReq request, Instant sentAt) implements OpenPings.OpenPing {

        @Override
        public MemberId target() {
            return request.target();
        }
    }

    private final Myself self;
    private final Membership membership;
    private final Dissemination dissemination;
    private final Timers timers;
    private final Settings config;
    private final RandomGenerator random;
    private final InstantSource clock;

    private final OpenPings<Probe> probes = new OpenPings<>();
    private final OpenPings<Relay> relays = new OpenPings<>();
    private long lastSeq;

    FailureDetector(
            Myself self,
            Membership membership,
            Dissemination dissemination,
            Timers timers,
            Settings config,
            RandomGenerator random,
            InstantSource clock) {
        this.self = self;
        this.membership = membership;
        this.dissemination = dissemination;
        this.timers = timers;
        this.config = config;
        this.random = random;
        this.clock = clock;
    }

    void endPeriod(Outbox out) {
        Instant lastPeriod = clock.instant().minus(config.probeInterval());
        relays.closeSentUntil(lastPeriod);
        for (Probe probe : probes.closeSentUntil(lastPeriod)) {
            membership.suspect(probe.target(), probe.incarnation(), out);
        }
    }

    void probeNext(Outbox out) {
        Belief target = membership.others().nextToProbe();
        if (target == null) {
            return;
        }
        long seq = ping(target, out);
        Probe probe = new Probe(seq, target.id(), target.claim().incarnation(), clock.instant());
        probes.add(probe);
        timers.schedule("probe-timeout", config.probeTimeout(), later -> askRelays(probe, later), out);
    }

    private void askRelays(Probe probe, Outbox out) {
        if (!probes.isOpen(probe)) {
            return;
        }
        Belief target = membership.others().get(probe.target());
        boolean movedOn = target == null || !target.isActive() || !target.isAt(probe.incarnation());
        if (movedOn) {
            return;
        }
        List<Belief> chosen = RandomChoice.distinct(
                config.indirectProbes(),
                membership.others().active(),
                member -> member.state() == MemberState.ALIVE && member != target,
                random);
        if (chosen.isEmpty()) {
            membership.suspect(probe.target(), probe.incarnation(), out);
        }
        for (Belief relay : chosen) {
            List<MemberUpdate> updates = dissemination.piggyback(List.of());
            out.send(relay.address(), new PingReq(probe.seq(), self.id(), probe.target(), updates));
        }
    }

    void relay(Address requester, PingReq request, Outbox out) {
        Belief target = membership.others().get(request.target());
        if (target != null && target.isActive()) {
            long seq = ping(target, out);
            relays.add(new Relay(seq, requester, request, clock.instant()));
        }
    }

    void acknowledged(Ack ack, Outbox out) {
        probes.answeredBy(ack);
        relays.answeredBy(ack).ifPresent(relay -> forward(relay, out));
    }

    Optional<Probe> probeEndedBy(Ack ack) {
        return probes.awaiting(ack);
    }

    private void forward(Relay relay, Outbox out) {
        PingReq request = relay.request();
        List<MemberUpdate> first = dissemination.compulsory(request.from(), out);
        out.send(relay.requester(), new Ack(request.seq(), request.target(), dissemination.piggyback(first)));
    }

    private long ping(Belief target, Outbox out) {
        long seq = ++lastSeq;
        List<MemberUpdate> first = dissemination.compulsory(target.id(), out);
        out.send(target.address(), new Ping(seq, self.id(), dissemination.piggyback(first)));
        return seq;
    }

    void stop() {
        probes.clear();
        relays.clear();
    }
}
