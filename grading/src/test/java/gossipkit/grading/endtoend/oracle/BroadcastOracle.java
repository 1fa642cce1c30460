package gossipkit.grading.endtoend.oracle;

import gossipkit.broadcast.BroadcastAction;
import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastAction.ScheduleTimer;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Bursts in a growing random graph, with crashes and restarts in the middle of them. A connected core never crashes. It
 * must deliver each message once, and in the end a broadcast must be fast and cheap. With later tasks, a large run
 * fills each memory several times. A single burst always fits, since a message that is forgotten on its way is new again.
 */
final class BroadcastOracle implements OutcomeOracle {

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        return new Run(seed, laterTasks).findHarm();
    }

    private static final class Member {
        final Address address;
        final Set<Member> peers = new LinkedHashSet<>();
        final Map<Address, Long> lastArrivals = new HashMap<>();
        final Set<Bytes> delivered = new HashSet<>();

        /** Null while the member is down. */
        BroadcastProtocol process;

        Member(Address address) {
            this.address = address;
        }
    }

    private static final class Run extends TimedRun {
        private static final int BURST_MAX = 30;
        private static final int FAST_MILLIS = 5;
        private static final int SETTLE_MILLIS = 30_000;

        private final boolean large;
        private final BroadcastSettings settings;
        private final Map<Address, Member> members = new LinkedHashMap<>();
        private final List<Member> core = new ArrayList<>();
        private final List<Member> fragile = new ArrayList<>();
        private final Set<Bytes> said = new HashSet<>();
        private int latencyMillisMax;
        private int payloads;
        private int overhead;

        Run(long seed, boolean laterTasks) {
            super(seed, laterTasks);
            large = LargeRuns.include(seed);
            int graftMillis = anyOf(List.of(200, 500, 1500));
            settings = new BroadcastSettings(
                    Duration.ofMillis(anyOf(List.of(10, 50, 300))),
                    Duration.ofMillis(graftMillis),
                    Duration.ofMillis(random.nextInt(50, graftMillis + 1)),
                    laterTasks ? BURST_MAX + 5 : 10_000);
        }

        @Override
        void play() {
            int size = large ? 24 : random.nextInt(4, 13);
            for (int i = 0; i < size; i++) {
                join(i < 2 || oneIn(2) ? core : fragile);
            }
            for (int phase = 0; phase < 8; phase++) {
                if (oneIn(4)) {
                    join(core);
                }
                burst();
            }
            judgeTheTree();
        }

        private void join(List<Member> kind) {
            Member member = new Member(new Address("host" + members.size() / 2, 7000 + members.size() % 2));
            start(member);
            Member anchor = core.isEmpty() ? null : anyOf(core);
            for (Member other : members.values()) {
                if (other == anchor || oneIn(2)) {
                    member.peers.add(other);
                    other.peers.add(member);
                    call(member, process -> process.peerUp(other.address));
                    call(other, process -> process.peerUp(member.address));
                }
            }
            members.put(member.address, member);
            kind.add(member);
        }

        private void start(Member member) {
            member.process = Subject.make(BroadcastProtocol.class, member.address, settings, random.split());
            member.delivered.clear();
            for (Member peer : member.peers) {
                call(member, process -> process.peerUp(peer.address));
                if (laterTasks) {
                    call(peer, process -> process.peerUp(member.address));
                }
            }
        }

        private void crash(Member member) {
            member.process = null;
            for (Member peer : member.peers) {
                if (laterTasks && !oneIn(3)) {
                    after(random.nextInt(1000), () -> call(peer, process -> process.peerDown(member.address)));
                }
            }
        }

        private void burst() {
            latencyMillisMax = anyOf(List.of(FAST_MILLIS, 30, 400));
            int length = anyOf(List.of(20, 200, 2000));
            for (Member member : fragile) {
                if (member.process == null && oneIn(2)) {
                    start(member);
                } else if (oneIn(3)) {
                    after(random.nextInt(length + 100), () -> crash(member));
                }
            }
            Map<Bytes, Member> speakers = new LinkedHashMap<>();
            List<Member> all = List.copyOf(members.values());
            Member loudest = anyOf(all);
            for (int i = large ? BURST_MAX - 1 : random.nextInt(BURST_MAX); i >= 0; i--) {
                Member speaker = oneIn(3) ? anyOf(all) : loudest;
                after(random.nextInt(length), () -> speakers.put(speak(speaker), speaker));
            }
            runFor(SETTLE_MILLIS);
            speakers.forEach((payload, speaker) -> require(
                    reached(payload) == core.size() || reached(payload) == 0 && speaker.process == null,
                    "a message is lost"));
        }

        private void judgeTheTree() {
            latencyMillisMax = FAST_MILLIS;
            for (int i = 0; i < 5; i++) {
                speak(anyOf(core));
                runFor(SETTLE_MILLIS);
            }
            payloads = 0;
            overhead = 0;
            Bytes last = speak(anyOf(core));
            int size = members.size();
            runFor(2L * size * FAST_MILLIS);
            require(reached(last) == core.size(), "the tree is not mended");
            runFor(SETTLE_MILLIS);
            require(payloads <= 2 * size, "a broadcast costs more than two payloads for each member");
            require(overhead <= 3 * size * size, "a broadcast costs too many small messages");
        }

        private long reached(Bytes payload) {
            return core.stream()
                    .filter(member -> member.delivered.contains(payload))
                    .count();
        }

        private Bytes speak(Member speaker) {
            Bytes payload = said.size() == 7 ? Bytes.of() : Bytes.utf8("message " + said.size());
            said.add(payload);
            call(speaker, process -> process.broadcast(payload));
            return payload;
        }

        private void call(Member member, Function<BroadcastProtocol, List<BroadcastAction>> call) {
            BroadcastProtocol called = member.process;
            if (called == null) {
                return;
            }
            for (BroadcastAction action : call.apply(called)) {
                if (action instanceof Send send) {
                    send(member, send);
                } else if (action instanceof ScheduleTimer timer) {
                    after(timer.delay().toMillis(), () -> {
                        if (member.process == called) {
                            call(member, process -> process.handleTimer(timer.name()));
                        }
                    });
                } else if (action instanceof Deliver delivery) {
                    require(said.contains(delivery.payload()), "a payload is invented");
                    require(member.delivered.add(delivery.payload()), "a message is delivered twice");
                }
            }
        }

        private void send(Member sender, Send send) {
            Member receiver = members.get(send.to());
            if (receiver == null || receiver.process == null) {
                return;
            }
            if (send.message() instanceof Gossip) {
                payloads++;
            } else {
                overhead += send.message() instanceof IHave ids ? ids.ids().size() : 1;
            }
            long arrival =
                    sender.lastArrivals.merge(send.to(), now() + 1 + random.nextInt(latencyMillisMax), Math::max);
            after(arrival - now(), () -> {
                if (sender.process != null || oneIn(2)) {
                    call(receiver, process -> process.handleMessage(sender.address, send.message()));
                }
            });
        }
    }
}
