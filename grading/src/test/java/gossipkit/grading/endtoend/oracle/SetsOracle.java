package gossipkit.grading.endtoend.oracle;

import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Subject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replicas change a set and a counter in bursts, and restart. Deltas and whole states arrive late, twice or never.
 * Each replica must show the effect of the calls that it has heard of. A delta may tell more than its own call, so the
 * run also notes what a replica may have heard. The later task adds no call.
 */
final class SetsOracle implements OutcomeOracle {

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        return new Run(new Random(seed)).play();
    }

    /** Calls, by their indexes: adds, adds that were undone, increments and decrements. */
    private record News(BitSet added, BitSet undone, BitSet ups, BitSet downs) {
        News() {
            this(new BitSet(), new BitSet(), new BitSet(), new BitSet());
        }

        News include(News other) {
            added.or(other.added);
            undone.or(other.undone);
            ups.or(other.ups);
            downs.or(other.downs);
            return this;
        }
    }

    private record Message(SetState state, News news, News perhaps) {}

    private static final class Replica {
        private final String id;
        private final News own = new News();
        private final List<Message> log = new ArrayList<>();
        private News heard;
        private News perhaps;
        private SetReplica set;

        Replica(String id) {
            this.id = id;
            start();
        }

        void start() {
            set = Subject.make(SetReplica.class, id);
            heard = new News();
            perhaps = new News();
        }

        void note(Message message) {
            heard.include(message.news());
            perhaps.include(message.perhaps());
        }

        boolean receive(Message message) {
            note(message);
            return set.merge(message.state());
        }

        Message whole() {
            return new Message(set.state(), new News().include(heard), new News().include(perhaps));
        }
    }

    private static final class Run {
        private final Random random;
        private final List<String> words = new ArrayList<>(List.of("", "Milk", "milk"));
        private final List<Replica> replicas = new ArrayList<>();
        private final Replica relay = new Replica("relay");
        private final Replica behindRelay = new Replica("leaf");
        private final List<String> wordOfCall = new ArrayList<>();
        private final List<Message> sent = new ArrayList<>();

        Run(Random random) {
            this.random = random;
            for (int i = oneOf(List.of(2, 2, 3, 5, 12)); i > 0; i--) {
                replicas.add(new Replica("node" + i));
            }
            for (int i = oneOf(List.of(0, 5, 80)); i > 0; i--) {
                words.add("item" + i);
            }
        }

        Optional<String> play() {
            Optional<String> harm = Optional.empty();
            change(oneOf(replicas));
            for (int step = 0; step < 500 && harm.isEmpty(); step++) {
                Replica replica = oneOf(replicas);
                act(replica);
                harm = harmAt(replica).or(() -> harmAt(behindRelay));
            }
            return harm.or(this::settle);
        }

        /** All messages arrive, in any order. */
        private Optional<String> settle() {
            Replica first = replicas.get(0);
            Collections.shuffle(sent, random);
            sent.forEach(first::receive);
            sent.forEach(this::passOn);
            if (!first.set.elements().equals(behindRelay.set.elements())) {
                return Optional.of("two replicas differ after all messages have arrived");
            }
            return harmAt(first).or(() -> harmAt(behindRelay));
        }

        private void act(Replica replica) {
            switch (random.nextInt(20)) {
                case 0 -> restart(replica);
                case 1 -> sent.add(replica.whole());
                case 2 -> replica.receive(oneOf(replicas).whole());
                case 3, 4, 5, 6 -> change(replica);
                case 7, 8 -> {
                    for (int burst = random.nextInt(30); burst > 0; burst--) {
                        change(replica);
                    }
                }
                case 9, 10, 11, 12 -> passOn(arriving());
                default -> replica.receive(arriving());
            }
        }

        private Message arriving() {
            int reach = Math.min(sent.size(), oneOf(List.of(3, 30, sent.size())));
            return sent.get(sent.size() - 1 - random.nextInt(reach));
        }

        private void passOn(Message message) {
            if (relay.receive(message)) {
                behindRelay.receive(message);
            }
            behindRelay.note(message);
        }

        /** Recovers from the saved state, or from the replica's own deltas, the newest first. */
        private void restart(Replica replica) {
            List<Message> saved = random.nextInt(5) == 0 ? replica.log : List.of(replica.whole());
            replica.start();
            saved.forEach(replica::receive);
        }

        private void change(Replica replica) {
            int call = wordOfCall.size();
            // An application's equal strings are seldom the same object.
            String word = new String(oneOf(words));
            wordOfCall.add(word);
            News news = new News();
            SetState delta = switch (random.nextInt(7)) {
                case 0, 1 -> {
                    replica.own.ups().set(call);
                    news.ups().or(replica.own.ups());
                    yield replica.set.increment();
                }
                case 2 -> {
                    replica.own.downs().set(call);
                    news.downs().or(replica.own.downs());
                    yield replica.set.decrement();
                }
                case 3, 4 -> {
                    replica.perhaps.undone().or(addsOf(word, replica.perhaps.added()));
                    news.added().set(call);
                    yield replica.set.add(word);
                }
                default -> {
                    undo(replica, word, news);
                    yield replica.set.remove(word);
                }
            };
            Message message =
                    new Message(delta, news, new News().include(replica.perhaps).include(news));
            replica.note(message);
            replica.log.add(0, message);
            sent.add(message);
        }

        /** The delta of a remove need not tell of adds that were undone earlier. */
        private void undo(Replica replica, String word, News news) {
            news.undone().or(addsOf(word, inForce(replica.heard, replica.perhaps)));
            replica.heard.undone().or(addsOf(word, replica.heard.added()));
            replica.perhaps.undone().or(addsOf(word, replica.perhaps.added()));
        }

        private BitSet addsOf(String word, BitSet adds) {
            return adds.stream()
                    .filter(call -> wordOfCall.get(call).equals(word))
                    .collect(BitSet::new, BitSet::set, BitSet::or);
        }

        private static BitSet inForce(News ofAdds, News ofRemovals) {
            BitSet adds = (BitSet) ofAdds.added().clone();
            adds.andNot(ofRemovals.undone());
            return adds;
        }

        private Set<String> wordsOf(BitSet adds) {
            return new TreeSet<>(adds.stream().mapToObj(wordOfCall::get).toList());
        }

        private Optional<String> harmAt(Replica replica) {
            Set<String> held = replica.set.elements();
            Set<String> needed = wordsOf(inForce(replica.heard, replica.perhaps));
            Set<String> allowed = wordsOf(inForce(replica.perhaps, replica.heard));
            if (!held.containsAll(needed) || !allowed.containsAll(held)) {
                return Optional.of(replica.id + " holds " + held + ", not between " + needed + " and " + allowed);
            }
            long counter = replica.set.counter();
            long least =
                    replica.heard.ups().cardinality() - replica.perhaps.downs().cardinality();
            long most =
                    replica.perhaps.ups().cardinality() - replica.heard.downs().cardinality();
            if (counter < least || counter > most) {
                return Optional.of(replica.id + " counts " + counter + ", not " + least + " to " + most);
            }
            return Optional.empty();
        }

        private <T> T oneOf(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
