package gossipkit.grading.endtoend.oracle;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction;
import gossipkit.rumour.RumourAction.Deliver;
import gossipkit.rumour.RumourAction.Send;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.tests.Subject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Bursts of rumours on a bad network, with partitions, restarts and newcomers. After each burst, all must have heard each
 * rumour once, and must fall silent. A large run has more members than fanout times coolAfter, and bursts that fill
 * several Pushes.
 */
final class RumourOracle implements OutcomeOracle {

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        return new Run(seed, laterTasks).findHarm();
    }

    private static final class Run extends TimedRun {
        private static final int SECOND = 1000;

        private final boolean large;
        private final RumourSettings settings;
        private final InstantSource clock = () -> Instant.ofEpochMilli(now());
        private final List<Address> addresses = new ArrayList<>();
        private final Map<Address, Rumours> members = new HashMap<>();
        private final Map<Address, Set<Rumour>> heard = new HashMap<>();
        private final Set<Rumour> published = new HashSet<>();
        private final Set<Rumour> lasting = new HashSet<>();
        private final Set<Address> cutOff = new HashSet<>();
        private final boolean partitionsAreNoticed = oneIn(2);
        private final int latencyMillisMax = anyOf(List.of(20, 900, 4000));
        private double loss;
        private long lastPush;

        Run(long seed, boolean laterTasks) {
            super(seed, laterTasks);
            large = LargeRuns.include(seed);
            settings = large
                    ? RumourSettings.defaults()
                    : new RumourSettings(
                            random.nextInt(1, 5), random.nextInt(1, 6), random.nextInt(1, 6), anyOf(List.of(1, 3, 10)));
        }

        @Override
        void play() {
            for (int i = large ? 24 : anyOf(List.of(1, 2, 5, 15)); i > 0; i--) {
                join();
            }
            for (int phase = 0; phase < 3; phase++) {
                join();
                burst();
                for (int waited = 0; waited < 1500 && !(allHaveHeard() && isSilent()); waited += 10) {
                    runFor(10 * SECOND);
                }
                require(allHaveHeard(), "a member never hears a rumour");
                require(isSilent(), "old rumours are sent for ever");
                if (oneIn(3)) {
                    start(anyOf(addresses));
                }
            }
        }

        private boolean allHaveHeard() {
            return heard.values().stream().allMatch(rumours -> rumours.containsAll(lasting));
        }

        private boolean isSilent() {
            return now() - lastPush > 20 * SECOND;
        }

        private void burst() {
            loss = anyOf(List.of(0.0, 0.2, 0.6));
            for (Address address : addresses) {
                if (oneIn(3)) {
                    after(random.nextInt(5 * SECOND), () -> cutOff.add(address));
                }
            }
            Address loudest = anyOf(addresses);
            for (int i = large ? 3 * settings.maxRumours() : anyOf(List.of(1, 4, 14)); i > 0; i--) {
                after(random.nextInt(5 * SECOND), () -> publish(oneIn(3) ? anyOf(addresses) : loudest));
            }
            runFor(random.nextInt(10, 80) * SECOND);
            cutOff.clear();
            loss = 0;
        }

        private void publish(Address address) {
            boolean brief = laterTasks && oneIn(2);
            Instant expires = clock.instant().plusMillis(brief ? random.nextInt(20 * SECOND) : 86_400 * SECOND);
            Rumour rumour = new Rumour("r" + published.size(), expires, anyOf(List.of("", "cake", "Soup at noon")));
            published.add(rumour);
            if (!brief) {
                lasting.add(rumour);
            }
            carryOut(address, members.get(address).publish(rumour));
        }

        private void join() {
            Address address = new Address("host" + addresses.size() / 2, 7000 + addresses.size() % 2);
            addresses.add(address);
            start(address);
            after(random.nextInt(SECOND), () -> tick(address));
        }

        private void start(Address address) {
            members.put(address, Subject.make(Rumours.class, settings, random.split(), clock));
            heard.put(address, new HashSet<>());
        }

        private void tick(Address address) {
            List<Address> peers = addresses.stream()
                    .filter(peer -> !peer.equals(address) && (!partitionsAreNoticed || linked(address, peer)))
                    .toList();
            carryOut(address, members.get(address).tick(peers));
            after(SECOND, () -> tick(address));
        }

        private boolean linked(Address one, Address other) {
            return cutOff.contains(one) == cutOff.contains(other);
        }

        private void carryOut(Address address, List<RumourAction> actions) {
            long receivers = actions.stream()
                    .filter(Send.class::isInstance)
                    .map(action -> ((Send) action).to())
                    .distinct()
                    .count();
            require(receivers <= 2L * settings.fanout() + 4, "one call sends to most of a large group");
            for (RumourAction action : actions) {
                if (action instanceof Deliver delivery) {
                    require(published.contains(delivery.rumour()), "a rumour is changed");
                    require(heard.get(address).add(delivery.rumour()), "a rumour is heard twice");
                } else if (action instanceof Send send) {
                    send(address, send);
                }
            }
        }

        private void send(Address from, Send send) {
            if (send.message() instanceof Push push && !push.rumours().isEmpty()) {
                lastPush = now();
            }
            if (!members.containsKey(send.to()) || !linked(from, send.to()) || random.nextDouble() < loss) {
                return;
            }
            for (int copies = oneIn(8) ? 2 : 1; copies > 0; copies--) {
                after(
                        1 + random.nextInt(latencyMillisMax),
                        () -> carryOut(send.to(), members.get(send.to()).handleMessage(from, send.message())));
            }
        }
    }
}
