package gossipkit.grading.endtoend.oracle;

import gossipkit.net.Bytes;
import gossipkit.tests.Subject;
import gossipkit.versions.Context;
import gossipkit.versions.Order;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Clients roam between up to 14 replicas, whose states arrive late, twice or never. A reader must get exactly the
 * values that have reached its replica, and that no client is known to have replaced.
 */
final class VersionsOracle implements OutcomeOracle {

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        return new Run(new Random(seed), laterTasks).play();
    }

    /** A write, or a delete if it has no value. Sets of events are sets of their indexes. */
    private record Event(Optional<Bytes> value, BitSet replaces) {}

    private record Snapshot(RegisterState state, BitSet events) {}

    private static final class Client {
        private Context context = Context.empty();
        private final BitSet shown = new BitSet();
    }

    private static final class Replica {
        private final String id;
        private final BitSet heard = new BitSet();
        private final BitSet own = new BitSet();
        private Register register;

        Replica(String id) {
            this.id = id;
            register = Subject.make(Register.class, id);
        }

        Snapshot snapshot() {
            return new Snapshot(register.state(), (BitSet) heard.clone());
        }
    }

    private static final class Run {
        private final Random random;
        private final boolean laterTasks;
        private final List<Replica> replicas = new ArrayList<>();
        private final List<Client> clients;
        private final List<Event> events = new ArrayList<>();
        private final List<Snapshot> sent = new ArrayList<>();

        Run(Random random, boolean laterTasks) {
            this.random = random;
            this.laterTasks = laterTasks;
            for (int i = oneOf(List.of(1, 2, 3, 5, 14)); i > 0; i--) {
                replicas.add(new Replica("node" + i));
            }
            clients = Stream.generate(Client::new).limit(random.nextInt(2, 9)).toList();
        }

        Optional<String> play() {
            for (int step = 0; step < 600; step++) {
                Replica replica = oneOf(replicas);
                act(replica, oneOf(clients));
                List<Bytes> values = replica.register.read().values();
                List<Bytes> living = living(replica);
                if (!values.equals(living)) {
                    return Optional.of(
                            "after step " + step + ", " + replica.id + " holds " + values + ", not " + living);
                }
            }
            return Optional.empty();
        }

        private void act(Replica replica, Client client) {
            sent.add(oneOf(replicas).snapshot());
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> read(replica, client);
                case 3, 4 -> receive(replica, sent.get(sent.size() - 1));
                case 5 -> receive(replica, oneOf(sent));
                case 6 -> restart(replica);
                case 7 -> {
                    for (int burst = random.nextInt(14); burst > 0; burst--) {
                        change(replica, client);
                    }
                }
                default -> change(replica, client);
            }
        }

        private void read(Replica replica, Client client) {
            Map<String, Long> vector =
                    new TreeMap<>(replica.register.read().context().vector());
            if (random.nextBoolean()) {
                client.context.vector().forEach((id, number) -> vector.merge(id, number, Math::max));
            } else {
                client.shown.clear();
            }
            client.context = new Context(vector);
            client.shown.or(replica.heard);
        }

        private void change(Replica replica, Client client) {
            int index = events.size();
            Bytes value = Bytes.utf8(oneOf(List.of("", "same", "v" + index, "w" + index)));
            boolean deletes = laterTasks && random.nextInt(4) == 0;
            client.context =
                    deletes ? replica.register.delete(client.context) : replica.register.write(client.context, value);
            events.add(new Event(deletes ? Optional.empty() : Optional.of(value), (BitSet) client.shown.clone()));
            // A context has no gaps, so it can name this event only together with the replica's earlier ones.
            client.shown.set(index, replica.own.stream().allMatch(client.shown::get));
            replica.own.set(index);
            replica.heard.set(index);
            replica.heard.or(client.shown);
        }

        private void receive(Replica replica, Snapshot snapshot) {
            if (!laterTasks || hasNews(replica.register, snapshot.state())) {
                replica.register.merge(snapshot.state());
            }
            replica.heard.or(snapshot.events());
        }

        private static boolean hasNews(Register register, RegisterState state) {
            Order order = register.compare(state.context(), register.state().context());
            return order == Order.AFTER || order == Order.CONCURRENT;
        }

        /** Recovers from any state that has all of the replica's own events. */
        private void restart(Replica replica) {
            Snapshot saved = oneOf(replicas).snapshot();
            if (laterTasks && replica.own.stream().allMatch(saved.events()::get)) {
                replica.register = Subject.make(Register.class, replica.id);
                replica.heard.clear();
                receive(replica, saved);
            }
        }

        private List<Bytes> living(Replica replica) {
            BitSet living = (BitSet) replica.heard.clone();
            replica.heard.stream()
                    .forEach(index -> living.andNot(events.get(index).replaces()));
            return living.stream()
                    .mapToObj(events::get)
                    .flatMap(event -> event.value().stream())
                    .sorted()
                    .toList();
        }

        private <T> T oneOf(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
