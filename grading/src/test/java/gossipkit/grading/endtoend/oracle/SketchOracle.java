package gossipkit.grading.endtoend.oracle;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Subject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Members add items in bursts, restart, and get old and new sketches, some with other settings. Each must find its
 * items, count them roughly, and seldom claim others. The limits are wide enough that chance does not break them. A
 * large run has many more items than registers, and than its filter is sized for.
 */
final class SketchOracle implements OutcomeOracle {

    private static final int STRANGERS = 2_000;

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        return new Run(new Random(seed), LargeRuns.include(seed)).play(laterTasks);
    }

    private record Message(Filter filter, Registers registers, BitSet items) {}

    private record Member(Sketch sketch, BitSet items) {
        Member(SketchSettings settings) {
            this(Subject.make(Sketch.class, settings, Hasher.plain()), new BitSet());
        }

        void add(int number) {
            sketch.add(item(number));
            items.set(number);
        }

        Message send() {
            return new Message(sketch.filter(), sketch.registers(), (BitSet) items.clone());
        }

        void receive(Message message) {
            sketch.merge(message.filter(), message.registers());
            items.or(message.items());
        }
    }

    private static Bytes item(int number) {
        return Bytes.utf8("item " + number);
    }

    private static final class Run {
        private final Random random;
        private final int items;
        private final double rate;
        private final boolean overfull;
        private final SketchSettings settings;
        private final List<Member> members = new ArrayList<>();
        private final List<Message> sent = new ArrayList<>();
        private final List<String> harms = new ArrayList<>();

        Run(Random random, boolean large) {
            this.random = random;
            items = large ? 6_000 : oneOf(List.of(100, 1_000, 6_000));
            rate = oneOf(List.of(0.2, 0.01, 0.001, 1e-6));
            overfull = large || random.nextInt(5) == 0;
            Shape shape = new Member(SketchSettings.defaults()).sketch().shapeFor(overfull ? items / 20 : items, rate);
            settings = new SketchSettings(
                    shape, oneOf(List.of(0L, 7L, random.nextLong())), random.nextInt(4, large ? 9 : 17));
            for (int i = large ? 8 : random.nextInt(2, 5); i > 0; i--) {
                members.add(new Member(settings));
            }
        }

        Optional<String> play(boolean laterTasks) {
            for (int step = 0; step < 40 && harms.isEmpty(); step++) {
                int index = random.nextInt(members.size());
                act(index);
                judge(members.get(index));
            }
            settle();
            if (laterTasks) {
                catchUp(members.get(0).sketch(), members.get(1).sketch());
            }
            return harms.stream().findFirst().map(harm -> harm + ", with " + settings);
        }

        private void act(int index) {
            Member member = members.get(index);
            sent.add(oneOf(members).send());
            switch (random.nextInt(10)) {
                case 0 -> {
                    members.set(index, new Member(settings));
                    members.get(index).receive(member.send());
                }
                case 1 -> hearOtherCluster(member.sketch());
                case 2, 3, 4 -> member.receive(oneOf(sent));
                default -> random.ints(random.nextInt(items / 4), 0, items).forEach(member::add);
            }
        }

        private void hearOtherCluster(Sketch sketch) {
            Shape shape = settings.shape();
            Member other = new Member(oneOf(List.of(
                    settings.withSalt(settings.salt() + 1),
                    settings.withPrecision(settings.precision() == 8 ? 9 : 8),
                    settings.withShape(new Shape(shape.bits() + 1, shape.hashes())),
                    settings.withShape(new Shape(shape.bits(), shape.hashes() % 32 + 1)))));
            IntStream.range(items, items + 100).forEach(other::add);
            sketch.merge(other.sketch().filter(), other.sketch().registers());
        }

        private void judge(Member member) {
            random.ints(30, 0, items)
                    .forEach(number -> expect(
                            member.sketch().mightContain(item(number))
                                    || !member.items().get(number),
                            "an item is denied"));
            long count = member.items().cardinality();
            long estimate = member.sketch().estimate();
            double factor = Math.exp(6 / Math.sqrt(1 << settings.precision()));
            expect(
                    estimate <= count * factor + 3 && estimate >= count / factor - 3,
                    count + " items are estimated as " + estimate);
        }

        private void settle() {
            List<Message> last = members.stream().map(Member::send).toList();
            members.forEach(member -> last.forEach(member::receive));
            Member single = new Member(settings);
            members.get(0).items().stream().forEach(single::add);
            for (Member member : members) {
                expect(member.sketch().estimate() == single.sketch().estimate(), "gossip has changed the count");
            }
            Sketch asked = oneOf(members).sketch();
            expect(
                    single.items().stream().allMatch(number -> asked.mightContain(item(number))),
                    "an item is denied after gossip");
            long claimed = IntStream.range(-STRANGERS, 0)
                    .filter(number -> asked.mightContain(item(number)))
                    .count();
            expect(overfull || claimed <= 2 * rate * STRANGERS + 12, claimed + " false positives at a rate of " + rate);
        }

        private void catchUp(Sketch asker, Sketch peer) {
            Set<Bytes> all = new TreeSet<>();
            IntStream.range(0, 150).forEach(number -> all.add(item(number)));
            Set<Bytes> held = new TreeSet<>();
            random.ints(oneOf(List.of(0, 20, 100)), 0, 200).forEach(number -> held.add(item(number)));
            for (int round = 0; round < 20 && !held.containsAll(all); round++) {
                for (Bytes item : peer.lacking(asker.digest(Set.copyOf(held), rate), Set.copyOf(all))) {
                    expect(held.add(item), "a member is sent an item that it has");
                }
            }
            expect(held.containsAll(all), "a member still lacks items after 20 digests");
            members.forEach(this::judge);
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
