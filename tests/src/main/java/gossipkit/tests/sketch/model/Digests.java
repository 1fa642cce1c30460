package gossipkit.tests.sketch.model;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks {@code digest} (makes a set's Bloom filter) and {@code lacking} by rules D1 to D3. {@link Model} has D4. */
public final class Digests {

    /** The most generated items that a digest for {@code lacking} holds, so that a small digest lacks most. */
    private static final int HELD_MAX = 30;

    private final Referee referee;
    private final Sketch sketch;
    private final SketchSettings settings;
    private final Hasher hasher;
    private final List<Long> salts = new ArrayList<>();
    private Sketch sizingSketch;
    private Filter lastDigest;

    Digests(Referee referee, Sketch sketch, SketchSettings settings, Hasher hasher) {
        this.referee = referee;
        this.sketch = sketch;
        this.settings = settings;
        this.hasher = hasher;
    }

    /** Adds the digest's salt (the number mixed into its hashes) to {@code earlier}. A repeated salt breaks rule D2. */
    public static Optional<RuleBroken> judgeSalt(Filter digest, List<Long> earlier) {
        if (digest == null) {
            return Optional.of(new RuleBroken("D1.shape", "a digest", "null"));
        }
        int same = earlier.indexOf(digest.salt());
        earlier.add(digest.salt());
        return same < 0
                ? Optional.empty()
                : Optional.of(new RuleBroken(
                        "D2",
                        "a new salt in digest number " + earlier.size(),
                        "salt " + digest.salt() + ", as in digest number " + (same + 1)));
    }

    void play(Step step) {
        List<Item> numbered = Item.numbered("item", (int) step.number());
        Set<Bytes> asked = union(step.asked(), numbered);
        if (step.action() == Step.Action.DIGEST) {
            digest(union(step.items(), numbered), step.rate());
        } else if (step.action() == Step.Action.LACKING) {
            Set<Bytes> held = union(step.items(), numbered.subList(0, Math.min(numbered.size() / 5, HELD_MAX)));
            lacking(SketchContents.of(step.settings(), hasher, held).filter(), asked);
        } else if (lastDigest != null) {
            lacking(lastDigest, asked);
        }
    }

    private void digest(Set<Bytes> items, double rate) {
        Shape shape = ownShapeFor(items.size(), rate);
        lastDigest = sketch.digest(items, rate);
        judgeSalt(lastDigest, salts).ifPresent(this::stop);
        if (!lastDigest.shape().equals(shape)) {
            String call = "shapeFor(" + items.size() + ", " + rate + ")";
            stop(new RuleBroken(
                    "D1.shape",
                    "the shape that your " + call + " gives: " + shape,
                    lastDigest.shape().toString()));
        }
        SketchContents correct = SketchContents.of(settingsOf(lastDigest), hasher, items);
        if (!correct.matches(lastDigest) && addSetsCorrectBits(lastDigest, items)) {
            String what = "the digest of " + Texts.items(items) + " with " + Texts.kind(lastDigest);
            stop(Differences.between("D1.positions", what, correct.filter(), lastDigest, Map.of(), ""));
        }
    }

    /** The subject's {@code shapeFor}. Asks a second sketch, so that the call cannot prepare the first for a digest. */
    private Shape ownShapeFor(int items, double rate) {
        referee.begins(Task.SIZE.number());
        if (sizingSketch == null) {
            sizingSketch = Subject.make(Sketch.class, settings, hasher);
        }
        Shape shape = sizingSketch.shapeFor(items, rate);
        referee.begins(Task.DIGEST.number());
        return shape;
    }

    private void lacking(Filter digest, Set<Bytes> items) {
        Set<Bytes> answer = sketch.lacking(digest, items);
        if (answer == null || !items.containsAll(answer)) {
            stop(new RuleBroken("D3.only-given-items", "only items of " + Texts.items(items), Texts.items(answer)));
        }
        Set<Bytes> found = new LinkedHashSet<>(answer);
        BitSet bits = SketchContents.bitsOf(digest);
        for (Bytes item : items) {
            SingleItemProbe probe = new SingleItemProbe(settingsOf(digest), hasher, item);
            boolean lacks = !probe.isIn(bits);
            if (lacks != found.contains(item)) {
                if (addSetsCorrectBits(digest, Set.of(item))) {
                    String expected = lacks
                            ? " in the answer of lacking: one of its positions is clear"
                            : " not in the answer of lacking: all its positions are set";
                    String notes = "\ndigest    " + Texts.kind(digest) + probe.diagramAbove("digest", bits);
                    stop(new RuleBroken(
                            lacks ? "D3.a-clear-position-means-lacking" : "D3.not-lacking-if-all-are-set",
                            Texts.item(item) + expected,
                            Texts.items(found) + notes));
                }
                return;
            }
        }
    }

    /** Whether {@code add} sets the correct bits for the items. If not, only task 1 is blamed. */
    private boolean addSetsCorrectBits(Filter digest, Set<Bytes> items) {
        Sketch other = Subject.make(Sketch.class, settingsOf(digest), hasher);
        items.forEach(other::add);
        Filter correct = SketchContents.of(settingsOf(digest), hasher, items).filter();
        Filter found = other.filter();
        if (correct.equals(found)) {
            return true;
        }
        referee.note(
                Task.FILTER.number(),
                Differences.between("F2.add-sets-the-positions", "filter()", correct, found, Map.of(), ""));
        return false;
    }

    private static Set<Bytes> union(List<Item> some, List<Item> more) {
        return Item.setOf(Stream.concat(some.stream(), more.stream()).toList());
    }

    private static SketchSettings settingsOf(Filter digest) {
        return Step.SMALL.withShape(digest.shape()).withSalt(digest.salt());
    }

    private void stop(RuleBroken broken) {
        referee.stop(Task.DIGEST.number(), broken);
    }
}
