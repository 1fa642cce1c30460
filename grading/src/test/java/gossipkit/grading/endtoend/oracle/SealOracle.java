package gossipkit.grading.endtoend.oracle;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Members with different clocks send bursts over a network that delays, repeats and loses messages, while mallory
 * forges and replays them. Each true message that comes in time must get in once, and nothing else may. A large run
 * has more members and messages than the window and the rate of a neighbour.
 */
final class SealOracle implements OutcomeOracle {

    private static final List<String> NAMES = List.of("ann", "anna", "bj\u00f6rn", "node-4", "node-5");
    private static final Address MALLORY = new Address("ann", 666);
    private static final int SECOND = 1_000;

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        return new Run(new Random(seed), LargeRuns.include(seed), laterTasks).play();
    }

    /** @param index counts the messages of the origin, and jumps by more than a window at each restart */
    private record Message(Sealed sealed, String origin, long index, long sentAt) {}

    private record Arrival(Address from, long at) {}

    private static final class Member {
        private String name;
        private long clockOffset;
        private long startedAt;
        private long nextIndex;
        private Seal gate;
        private final Map<String, TreeSet<Long>> accepted = new HashMap<>();
        private final List<Arrival> lastSecond = new ArrayList<>();
    }

    private static final class Run {
        private final Random random;
        private final boolean large;
        private final boolean laterTasks;
        private final SealConfig config;
        private final long maxAge;
        private final Map<String, Bytes> keys = new TreeMap<>();
        private final List<Member> members = new ArrayList<>();
        private final List<Message> recorded = new ArrayList<>();
        private final TreeMap<Long, List<Runnable>> network = new TreeMap<>();
        private final List<String> harms = new ArrayList<>();
        private long now;

        Run(Random random, boolean large, boolean laterTasks) {
            this.random = random;
            this.large = large;
            this.laterTasks = laterTasks;
            now = oneOf(List.of(10_000_000L, 1_790_000_000_000L));
            maxAge = oneOf(List.of(400, 2_500, 30_000, 300_000, 3_600_000));
            int window = large ? 8 : oneOf(List.of(1, 8, 33, 64, 100, 1_024));
            int rate = large ? 10 : oneOf(List.of(10, 100, 1_500, 20_000));
            config = new SealConfig(oneOf(NAMES), window, Duration.ofMillis(maxAge), rate, 5 * rate);
            NAMES.subList(0, random.nextInt(2, 6)).forEach(name -> keys.put(name, Bytes.utf8("key of " + name)));
            while (large && keys.size() < 12) {
                keys.put("member" + keys.size(), Bytes.utf8("key " + keys.size()));
            }
            for (String name : keys.keySet()) {
                Member member = new Member();
                member.name = name;
                member.clockOffset = random.nextLong(maxAge * 3 / 4);
                members.add(member);
                start(member);
            }
        }

        Optional<String> play() {
            for (int step = 0; step < 120 && harms.isEmpty(); step++) {
                Member member = oneOf(members);
                switch (random.nextInt(12)) {
                    case 0 -> restart(member);
                    case 1 -> pass(random.nextLong(2 * maxAge));
                    case 2 -> flood(member);
                    case 3, 4 -> replay(member);
                    default -> burst(member);
                }
                pass(random.nextInt(50));
            }
            pass(maxAge);
            if (large && laterTasks) {
                rush(members.get(0), members.get(1));
            }
            return harms.stream().findFirst().map(harm -> harm + ", with " + config);
        }

        private Seal gate(Keyring keyring, SealConfig settings, long clockOffset) {
            InstantSource clock = () -> Instant.ofEpochMilli(now + clockOffset);
            return Subject.make(Seal.class, keyring, settings, clock);
        }

        private void start(Member member) {
            member.gate = gate(new Keyring(member.name, keys), config, member.clockOffset);
            member.startedAt = now;
            member.nextIndex += config.window();
            member.accepted.clear();
        }

        private void restart(Member member) {
            if (now - member.startedAt >= SECOND) {
                start(member);
            }
        }

        private void pass(long millis) {
            long end = now + millis;
            while (!network.isEmpty() && network.firstKey() <= end) {
                now = network.firstKey();
                network.pollFirstEntry().getValue().forEach(Runnable::run);
            }
            now = end;
        }

        private void burst(Member sender) {
            int size = random.nextInt(25) == 0 ? 140 : random.nextInt(1, 5);
            long longestDelay = oneOf(List.of(5L, 100L, maxAge / 4));
            for (int i = 0; i < size; i++) {
                byte[] payload = new byte[oneOf(List.of(0, 1, 12, 12, 300))];
                random.nextBytes(payload);
                Sealed sealed = sender.gate.seal(Bytes.of(payload));
                expect(sealed.payload().equals(Bytes.of(payload)), "sealing changed a payload");
                Message message = new Message(sealed, sender.name, sender.nextIndex++, now);
                recorded.add(message);
                if (random.nextInt(3) == 0) {
                    forge(oneOf(members), sealed);
                }
                for (int copy = 0; copy < members.size(); copy++) {
                    network.computeIfAbsent(now + random.nextLong(longestDelay), at -> new ArrayList<>())
                            .add(() -> deliver(oneOf(members), new Address(oneOf(members).name, 7946), message));
                }
            }
            pass(2L * size);
        }

        /** The network drops what would come near a rate. Only a flood goes beyond it. */
        private boolean carries(Member to, Address from) {
            to.lastSecond.removeIf(arrival -> now - arrival.at() > SECOND);
            long own = to.lastSecond.stream()
                    .filter(arrival -> arrival.from().equals(from))
                    .count();
            boolean hasRoom = own < config.peerRate() - 2 && to.lastSecond.size() < config.totalRate() / 2;
            if (hasRoom) {
                to.lastSecond.add(new Arrival(from, now));
            }
            return hasRoom;
        }

        private void deliver(Member to, Address from, Message message) {
            TreeSet<Long> accepted = to.accepted.computeIfAbsent(message.origin(), origin -> new TreeSet<>());
            boolean known = accepted.contains(message.index()) || to.name.equals(message.origin());
            boolean free = known && laterTasks;
            if (!free && !carries(to, from)) {
                return;
            }
            Verdict verdict = to.gate.admit(from, message.sealed());
            long delay = now - message.sentAt();
            if (verdict == Verdict.ACCEPTED) {
                expect(!known, to.name + " accepted a message of " + message.origin() + " that it already had");
                expect(!laterTasks || delay < 2 * maxAge, "a message got in after " + delay + " ms");
                accepted.add(message.index());
            } else {
                boolean overtaken = accepted.ceiling(message.index() + config.window()) != null;
                expect(
                        known || overtaken || from.equals(MALLORY),
                        "a true message was " + verdict + " after " + delay + " ms");
            }
        }

        private void replay(Member to) {
            for (int i = 0; i < Math.min(20, recorded.size()); i++) {
                deliver(to, MALLORY, oneOf(recorded));
            }
        }

        private void forge(Member to, Sealed original) {
            Sealed forged = random.nextInt(4) == 0 ? sealedOutside(original) : changed(original);
            if (!forged.equals(original) && carries(to, MALLORY)) {
                expect(to.gate.admit(MALLORY, forged) != Verdict.ACCEPTED, "a forgery got in");
            }
        }

        private Sealed sealedOutside(Sealed original) {
            String name = oneOf(List.of("mallory", original.origin()));
            Seal outsider = random.nextBoolean()
                    ? gate(new Keyring(name, Map.of(name, Bytes.utf8("guess"))), config, 0)
                    : gate(new Keyring(original.origin(), keys), config.withCluster("other"), 0);
            return outsider.seal(original.payload());
        }

        private Sealed changed(Sealed original) {
            int field = random.nextInt(5);
            long shift = oneOf(List.of(1L, 2_000L, 1L << 32));
            return new Sealed(
                    field == 0 ? oneOf(members).name : original.origin(),
                    original.number() + (field == 1 ? shift : 0),
                    original.timeMillis() + (field == 2 ? shift : 0),
                    field == 3 ? changed(original.payload()) : original.payload(),
                    field == 4 ? changed(original.signature()) : original.signature());
        }

        private Bytes changed(Bytes original) {
            byte[] bytes = original.toArray();
            if (bytes.length == 0 || random.nextBoolean()) {
                return Bytes.of(Arrays.copyOf(bytes, oneOf(List.of(0, bytes.length / 2, bytes.length + 1))));
            }
            bytes[random.nextInt(bytes.length)] ^= 1;
            return Bytes.of(bytes);
        }

        private void flood(Member to) {
            if (!laterTasks || config.peerRate() > 100) {
                return;
            }
            Sealed junk = new Sealed(oneOf(members).name, Long.MAX_VALUE / 2, now, Bytes.of(), Bytes.utf8("junk"));
            for (int i = 0; i <= config.totalRate(); i++) {
                expect(to.gate.admit(MALLORY, junk) != Verdict.ACCEPTED, "a forgery got in during a flood");
            }
            burst(oneOf(members));
        }

        /** Together, the neighbours bring twice the total rate. What the gate refuses must get in when it comes again. */
        private void rush(Member sender, Member to) {
            pass(SECOND);
            for (int i = 0; i < 2 * config.totalRate(); i++) {
                Address from = new Address(members.get(i % members.size()).name, 7946);
                Sealed sealed = sender.gate.seal(Bytes.of());
                if (to.gate.admit(from, sealed) != Verdict.ACCEPTED) {
                    pass(SECOND / 10);
                    expect(to.gate.admit(from, sealed) == Verdict.ACCEPTED, "a true message stays out after a rush");
                }
            }
        }

        private void expect(boolean holds, String harm) {
            if (!holds) {
                harms.add(harm);
            }
        }

        private <T> T oneOf(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
