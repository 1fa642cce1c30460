package gossipkit.grading.endtoend.oracle;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairAction;
import gossipkit.repair.RepairAction.Send;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.repair.Replica;
import gossipkit.tests.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Bursts of writes and deletions during syncs that lose messages, while replicas join. After each burst, all replicas
 * must come to hold the newest entries. In the end, one difference must be cheap to repair. A large run has more keys
 * than buckets. With later tasks, it also has more replicas and more differing buckets than maxBranches.
 */
final class RepairOracle implements OutcomeOracle {

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        return new Run(seed, laterTasks).findHarm();
    }

    private static final class Run extends TimedRun {
        private static final int SYNC_MILLIS = 100;
        private static final List<String> KEYS = List.of("", "ann", "Ann", "zoë", "zoé", "東京", "a b", "k1", "k11");
        private static final List<Bytes> VALUES = List.of(
                Bytes.of(),
                Bytes.of((byte) 0),
                Bytes.of((byte) 0xfe),
                Bytes.of((byte) 0xff),
                Bytes.utf8("1"),
                Bytes.utf8("long ".repeat(20) + "a"),
                Bytes.utf8("long ".repeat(20) + "b"));

        private final boolean large;
        private final RepairConfig config;
        private final List<Address> addresses = new ArrayList<>();
        private final Map<Address, Replica> replicas = new HashMap<>();
        private final Map<String, Entry> newest = new HashMap<>();
        private final long firstVersion = anyOf(List.of(0L, 1_700_000_000_000L));
        private boolean disturbed;
        private int entriesSent;

        Run(long seed, boolean laterTasks) {
            super(seed, laterTasks);
            large = LargeRuns.include(seed);
            config = large
                    ? new RepairConfig(1, laterTasks ? 3 : 4096)
                    : new RepairConfig(
                            anyOf(List.of(1, 1, 1, 1, 2, 2, 2, 3)), laterTasks ? anyOf(List.of(1, 3, 16)) : 4096);
        }

        @Override
        void play() {
            join();
            // A correct replica may compute its whole tree in each call, so deep trees get shorter runs.
            for (int phase = 0; phase < 24 >> 2 * (config.depth() - 1); phase++) {
                if (phase % (large ? 4 : 8) == 0) {
                    join();
                }
                burst(phase);
                converge();
            }
            entriesSent = 0;
            put(addresses.get(0), "last", Entry.of(1, Bytes.of()));
            sync(addresses.get(0), addresses.get(1));
            runFor(SYNC_MILLIS);
            require(entriesSent <= 8 + newest.size() / 2, "one difference sends most of the store");
        }

        private void join() {
            Address address = new Address("host", 7000 + addresses.size());
            addresses.add(address);
            replicas.put(address, Subject.make(Replica.class, config));
        }

        private void burst(int phase) {
            disturbed = true;
            boolean many = large && phase == 0 || oneIn(6) && config.depth() < 3;
            for (int i = many ? 60 : 2; i > 0; i--) {
                String key = i > 2 ? "user" + random.nextInt(config.depth() == 1 ? 40 : 10) : anyOf(KEYS);
                for (int writers = random.nextInt(1, 4); writers > 0; writers--) {
                    long version = firstVersion + phase / 2 + random.nextInt(2);
                    Entry entry = oneIn(4) ? Entry.deleted(version) : Entry.of(version, anyOf(VALUES));
                    after(random.nextInt(3 * SYNC_MILLIS), () -> put(anyOf(addresses), key, entry));
                }
            }
            for (int i = 0; i < 6; i++) {
                after(
                        laterTasks ? random.nextInt(3 * SYNC_MILLIS) : i * SYNC_MILLIS,
                        () -> sync(anyOf(addresses), anyOf(addresses)));
            }
            runFor(20 * SYNC_MILLIS);
            disturbed = false;
        }

        private void converge() {
            Address hub = anyOf(addresses);
            int rounds = 5 + 2 * newest.size() / config.maxBranches();
            for (int round = 0; round < rounds && !allHoldTheNewest(); round++) {
                for (Address other : addresses) {
                    sync(hub, other);
                    runFor(SYNC_MILLIS);
                }
            }
            require(allHoldTheNewest(), "a replica lacks a write");
        }

        private boolean allHoldTheNewest() {
            return addresses.stream()
                    .allMatch(address -> newest.equals(replicas.get(address).entries()));
        }

        private void put(Address address, String key, Entry entry) {
            newest.merge(key, entry, (held, offered) -> offered.supersedes(held) ? offered : held);
            replicas.get(address).put(key, entry);
        }

        private void sync(Address from, Address to) {
            if (!from.equals(to)) {
                carryOut(from, replicas.get(from).sync(to));
            }
        }

        private void carryOut(Address from, List<RepairAction> actions) {
            for (RepairAction action : actions) {
                Send send = (Send) action;
                if (send.message() instanceof Buckets buckets) {
                    entriesSent += buckets.entries().size();
                } else if (send.message() instanceof Entries entries) {
                    entriesSent += entries.entries().size();
                }
                if (replicas.containsKey(send.to()) && !(disturbed && oneIn(8))) {
                    transmit(from, send);
                }
            }
        }

        private void transmit(Address from, Send send) {
            Runnable arrival = () -> carryOut(send.to(), replicas.get(send.to()).handleMessage(from, send.message()));
            after(random.nextInt(1, 12), arrival);
            if (disturbed && laterTasks && oneIn(6)) {
                after(random.nextInt(2 * SYNC_MILLIS), arrival);
            }
        }
    }
}
