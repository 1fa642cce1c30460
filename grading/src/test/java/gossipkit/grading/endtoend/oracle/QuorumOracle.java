package gossipkit.grading.endtoend.oracle;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumAction.Refuse;
import gossipkit.quorum.QuorumAction.Send;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.tests.Subject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Overlapping broadcasts in a group of random size, with long delays, clock differences and f random liars. All honest
 * members must deliver the same, and in an honest member's name exactly what it has broadcast. With later tasks, a
 * large run exceeds maxBroadcasts and maxPayload. Only what exceeds them may be refused.
 */
final class QuorumOracle implements OutcomeOracle {

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        return new Run(seed, laterTasks).findHarm();
    }

    private static final class Run extends TimedRun {
        private static final int SLOTS = 40;
        private static final Authority AUTHORITY = new Authority(Bytes.utf8("key"));
        private static final Instant EXPIRES = Instant.parse("1971-01-01T00:00:00Z");
        private static final List<Bytes> PAYLOADS =
                List.of(Bytes.of(), Bytes.utf8("x"), Bytes.utf8("y"), Bytes.utf8("pay 1000"), Bytes.utf8("pay 1001"));

        private final boolean large;
        private final Group group;
        private final List<Address> honest;
        private final List<Address> liars = new ArrayList<>();
        private final Map<Address, Quorum> members = new HashMap<>();
        private final Map<Address, Certificate> certificates = new HashMap<>();
        private final Map<Address, Map<Slot, Bytes>> delivered = new LinkedHashMap<>();
        private final Map<Address, List<Bytes>> broadcasts = new HashMap<>();
        private final Set<Slot> unauthorised = new HashSet<>();
        private final int delayMillis = anyOf(List.of(100, 600_000));
        private int sent;

        Run(long seed, boolean laterTasks) {
            super(seed, laterTasks);
            large = LargeRuns.include(seed);
            int size = large ? 13 : anyOf(List.of(2, 3, 4, 4, 5, 5, 6, 7, 8, 10));
            int faults = Math.max(0, (size - 1) / 3 - (oneIn(5) ? 1 : 0));
            honest = new ArrayList<>(
                    IntStream.range(0, size).mapToObj(Run::address).toList());
            Group limited = new Group("banks", honest, faults, large ? SLOTS / 4 : SLOTS, 8);
            group = laterTasks ? limited : new Group("banks", honest, faults, 1000, 100);
            while (liars.size() < faults) {
                liars.add(honest.remove(random.nextInt(honest.size())));
            }
        }

        private static Address address(int number) {
            return new Address("host" + number / 2, 7000 + number % 2);
        }

        @Override
        void play() {
            honest.forEach(this::start);
            for (int number = 0; number < SLOTS; number++) {
                Address origin = oneIn(3) ? anyOf(honest) : honest.get(0);
                after(random.nextInt(delayMillis), () -> broadcast(origin));
                if (!liars.isEmpty()) {
                    lieIn(new Slot(oneIn(3) ? origin : anyOf(liars), number));
                }
            }
            runFor(1000L * delayMillis);
            Map<Slot, Bytes> first = delivered.get(honest.get(0));
            for (Address member : honest) {
                require(delivered.get(member).equals(first), "honest members deliver different things");
                List<Bytes> inItsName = first.keySet().stream()
                        .filter(slot -> slot.origin().equals(member))
                        .map(first::get)
                        .sorted()
                        .toList();
                require(
                        inItsName.equals(
                                broadcasts.get(member).stream().sorted().toList()),
                        "an honest member's broadcast is lost or invented");
            }
            int size = group.members().size();
            require(sent <= 2 * 2 * SLOTS * (size + 2 * size * size), "broadcasts cost twice what they need");
        }

        private void start(Address address) {
            int ahead = random.nextInt(60_000);
            InstantSource clock = () -> Instant.ofEpochMilli(now() + ahead);
            Quorum member = Subject.make(Quorum.class, group, certificate(address), AUTHORITY, clock);
            members.put(address, member);
            delivered.put(address, new HashMap<>());
            broadcasts.put(address, new ArrayList<>());
            for (Address liar : liars) {
                if (laterTasks && oneIn(2)) {
                    after(delay(), () -> member.revoke(certificate(liar).serial()));
                }
            }
        }

        private Certificate certificate(Address holder) {
            return certificates.computeIfAbsent(
                    holder, key -> AUTHORITY.issue(group.name(), holder, 1000 + certificates.size(), EXPIRES));
        }

        private void broadcast(Address origin) {
            Bytes payload = payload();
            List<Bytes> earlier = broadcasts.get(origin);
            boolean fits = payload.size() <= group.maxPayload() && earlier.size() < group.maxBroadcasts();
            List<QuorumAction> actions = members.get(origin).broadcast(payload);
            if (fits || actions.stream().noneMatch(Refuse.class::isInstance)) {
                earlier.add(payload);
            }
            carryOut(origin, actions);
        }

        private Bytes payload() {
            return large && oneIn(5) ? Bytes.utf8("pay 10000") : anyOf(PAYLOADS);
        }

        private void lieIn(Slot slot) {
            List<Bytes> stories = List.of(payload(), payload());
            if (liars.contains(slot.origin()) && oneIn(5)) {
                unauthorised.add(slot);
            }
            List<Address> voters = new ArrayList<>(liars);
            if (oneIn(4)) {
                IntStream.range(0, 3)
                        .forEach(i -> voters.add(address(group.members().size() + i)));
            }
            Map<Address, Bytes> told = new HashMap<>();
            honest.forEach(member -> told.put(member, anyOf(stories)));
            for (Kind kind : Kind.values()) {
                double share = anyOf(List.of(0.3, 0.7, 1.0));
                List<Address> victims = honest.stream()
                        .filter(member -> random.nextDouble() < share)
                        .toList();
                for (Address voter : voters) {
                    for (int i = random.nextInt(3); i >= 0; i--) {
                        boolean valid = !(kind == Kind.PROPOSE && unauthorised.contains(slot)) && !oneIn(10);
                        Certificate shown = valid ? validCertificate(voter) : invalidCertificate(voter);
                        for (Address victim : victims) {
                            Bytes story = oneIn(6) ? anyOf(stories) : told.get(victim);
                            send(voter, victim, new QuorumMessage(kind, slot, story, shown));
                        }
                    }
                }
            }
        }

        private Certificate validCertificate(Address holder) {
            Instant expires = laterTasks ? Instant.ofEpochMilli(30_000 + delay()) : EXPIRES;
            return oneIn(3) ? AUTHORITY.issue(group.name(), holder, random.nextLong(), expires) : certificate(holder);
        }

        private Certificate invalidCertificate(Address holder) {
            Certificate own = certificate(holder);
            return switch (random.nextInt(laterTasks ? 5 : 4)) {
                case 0 -> certificate(anyOf(honest));
                case 1 -> AUTHORITY.issue("shops", holder, own.serial(), EXPIRES);
                case 2 -> new Certificate(group.name(), holder, own.serial(), EXPIRES, Bytes.of(new byte[32]));
                case 3 -> new Certificate(group.name(), holder, 5, EXPIRES, own.signature());
                default -> AUTHORITY.issue(group.name(), holder, 6, Instant.EPOCH);
            };
        }

        private int delay() {
            return 1 + random.nextInt(oneIn(6) ? 10 * delayMillis : delayMillis);
        }

        private void send(Address from, Address to, QuorumMessage message) {
            if (members.containsKey(to)) {
                for (int copies = oneIn(8) ? 2 : 1; copies > 0; copies--) {
                    after(delay(), () -> carryOut(to, members.get(to).handleMessage(from, message)));
                }
            }
        }

        private void carryOut(Address member, List<QuorumAction> actions) {
            for (QuorumAction action : actions) {
                if (action instanceof Send send) {
                    sent++;
                    send(member, send.to(), send.message());
                } else if (action instanceof Deliver delivery) {
                    require(!unauthorised.contains(delivery.slot()), "a proposal without a certificate is delivered");
                    Bytes earlier = delivered.get(member).put(delivery.slot(), delivery.payload());
                    require(earlier == null, "a slot is delivered twice");
                }
            }
        }
    }
}
