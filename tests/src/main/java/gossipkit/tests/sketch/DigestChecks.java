package gossipkit.tests.sketch;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.tests.Awkward;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.sketch.history.DigestHistories;
import gossipkit.tests.sketch.model.Differences;
import gossipkit.tests.sketch.model.Digests;
import gossipkit.tests.sketch.model.History;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import gossipkit.tests.sketch.model.Task;
import gossipkit.tests.sketch.model.Texts;
import gossipkit.tests.sketch.model.Transcript;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks task 6 of "sketch": from digests (Bloom filters with new salts), a peer finds the items a member lacks. */
@Checks(value = "digest", builtIn = true)
public class DigestChecks {

    /** A salt is a number that goes into every hash. These items have fixed hashes, so y is never a false positive. */
    private static final List<Item> X_AND_Y = List.of(Item.chosen("x", 0, 0), Item.chosen("y", 25, 0));

    private static final Set<Bytes> ONLY_X = Item.setOf(X_AND_Y.subList(0, 1));
    private static final Set<Bytes> ONLY_Y = Item.setOf(X_AND_Y.subList(1, 2));
    private static final Set<Bytes> BOTH = Item.setOf(X_AND_Y);
    private static final Set<Bytes> MEALS = Item.setOf(Item.named("cake", "soup", "tea", "milk", "fish"));
    private static final double RATE = 1e-6;
    private static final int ROUNDS = 40;

    @Example
    @Check(rules = {"D1", "D3"})
    void whatIsNotInTheDigestIsLacking() {
        Transcript run = begin();
        Filter digest = run.sketch("a").digest(ONLY_X, RATE);
        demand("D1.shape", digest != null, "a digest", "null");
        Set<Bytes> found = run.sketch("b").lacking(digest, BOTH);
        boolean surplus = found != null && !ONLY_Y.containsAll(found);
        demand(
                surplus ? "D3.not-lacking-if-all-are-set" : "D3.a-clear-position-means-lacking",
                ONLY_Y.equals(found),
                "lacking({x, y}) against a digest of x: {y}",
                Texts.items(found));
    }

    /** Classic mistake D: a digest reuses a salt. */
    @Example
    @Check(rules = {"D1", "D2"})
    void theNextDigestHasAnotherSalt() {
        demandNewSalts(3, a -> a.digest(MEALS, 0.1));
        demandNewSalts(3, a -> a.digest(Set.of(), 0.1));
        demandNewSalts(3, a -> a.digest(Item.setOf(Item.numbered("item", 200)), RATE));
        List<Consumer<Sketch>> otherCalls = List.of(
                a -> a.add(Bytes.utf8("cake")),
                a -> a.merge(a.filter(), a.registers()),
                a -> a.lacking(a.filter(), MEALS));
        for (Consumer<Sketch> between : otherCalls) {
            demandNewSalts(3, a -> {
                between.accept(a);
                return a.digest(MEALS, 0.1);
            });
        }
    }

    @Example
    @Check(rules = {"D1", "D2"})
    void noSaltEverComesBack() {
        demandNewSalts(Awkward.SIZES.get(Awkward.SIZES.size() - 1), a -> a.digest(ONLY_X, 0.1));
    }

    /**
     * At most 300 of a digest's 480 bits are set, and an item's first two positions are a random pair. So each digest
     * hides the item with a probability below 0.625^2, and 40 in a row with one below 5e-17.
     */
    @Example
    @Check(
            rules = {"D2", "D3"},
            falseAlarm = 5e-17)
    void aHiddenItemShowsInALaterDigest() {
        Transcript run = Transcript.begin(Step.SMALL);
        Sketch a = run.sketch("a");
        Sketch b = run.sketch("b");
        Set<Bytes> held = Item.setOf(Item.numbered("item", 100));
        Set<Bytes> others = Item.setOf(Item.numbered("other", 100));
        Filter first = a.digest(held, 0.1);
        Set<Bytes> reported = answer(b, first, others);
        // A digest of another shape may be full, and then hides items with every salt.
        boolean hasCorrectShape = first != null && first.shape().equals(new Shape(480, 3));
        demand(
                hasCorrectShape ? "D3.a-clear-position-means-lacking" : "D1.shape",
                !reported.isEmpty(),
                "most of 100 other items to be lacking",
                "none");
        Optional<Bytes> hidden =
                others.stream().filter(item -> !reported.contains(item)).findFirst();
        for (int round = 0;
                hidden.isPresent()
                        && answer(b, a.digest(held, 0.1), Set.of(hidden.get())).isEmpty(); ) {
            String expected = Texts.item(hidden.get()) + " to be lacking in one of the next " + ROUNDS + " digests";
            demand(
                    hasCorrectShape ? "D2.the-salt-moves-the-bits" : "D1.shape",
                    ++round < ROUNDS,
                    expected,
                    "it is a false positive in all of them: a never gets it");
        }
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        Transcript run = begin();
        Sketch a = run.sketch("a");
        Filter filterBefore = a.filter();
        Registers registersBefore = a.registers();
        demandRefused("digest(null, rate)", () -> a.digest(null, RATE));
        Filter digest = a.digest(ONLY_X, RATE);
        Differences.demandEqual(
                "R1",
                "the same digest as without the call with null",
                run.sketch("b").digest(ONLY_X, RATE),
                digest);
        for (Set<Bytes> items : Arrays.asList(BOTH, Set.<Bytes>of(), null)) {
            demandRefused("lacking(null, " + Texts.items(items) + ")", () -> a.lacking(null, items));
        }
        for (String content : List.of("00", "01", "03")) {
            Filter other = new Filter(new Shape(2, 1), 0, Bytes.parse(content));
            demandRefused("lacking(digest, null)", () -> a.lacking(other, null));
        }
        Set<Bytes> withNull = new LinkedHashSet<>(Arrays.asList(null, Bytes.utf8("y")));
        demandRefused("digest({null, y}, rate)", () -> a.digest(withNull, RATE));
        demandRefused("lacking(digest, {null, y})", () -> a.lacking(digest, withNull));
        Differences.demandEqual("R1", "filter() unchanged by the calls with null", filterBefore, a.filter());
        Differences.demandEqual("R1", "registers() unchanged by the calls with null", registersBefore, a.registers());
    }

    @Example
    @Check(rules = {"D1", "D3", "R2"})
    void equalCallsGiveEqualDigestsAndAnswers() {
        whatIsNotInTheDigestIsLacking();
        Transcript run = begin();
        Sketch a = run.sketch("a");
        Sketch b = run.sketch("b");
        List<Set<Bytes>> sets = List.of(MEALS, BOTH, MEALS, ONLY_X);
        List<Filter> digests = sets.stream().map(items -> a.digest(items, RATE)).toList();
        for (int index = 0; index < sets.size(); index++) {
            String what = "digest number " + (index + 1) + " of b, as that of a for an equal set in reverse order";
            List<Bytes> reversed = new ArrayList<>(sets.get(index));
            Collections.reverse(reversed);
            Differences.demandEqual("R2", what, digests.get(index), b.digest(new LinkedHashSet<>(reversed), RATE));
        }
        Set<Bytes> first = answer(b, digests.get(3), BOTH);
        String firstAsText = Texts.items(first);
        b.lacking(digests.get(3), MEALS);
        demandEqual("R2", "the first answer of lacking, read again after the second", firstAsText, Texts.items(first));
    }

    private static Transcript begin() {
        return Transcript.begin(Step.SMALL, Item.hasherOf(X_AND_Y));
    }

    private static Set<Bytes> answer(Sketch sketch, Filter digest, Set<Bytes> items) {
        Set<Bytes> answer = sketch.lacking(digest, items);
        demand("D3.only-given-items", answer != null, "a set from lacking", "null");
        return answer;
    }

    /** Fails if a salt repeats. It counts as classic mistake D only if two digests in a row share it. */
    private static void demandNewSalts(int digests, Function<Sketch, Filter> nextDigest) {
        Sketch a = Transcript.begin(Step.SMALL).sketch("a");
        List<Long> salts = new ArrayList<>();
        while (salts.size() < digests) {
            Digests.judgeSalt(nextDigest.apply(a), salts).ifPresent(broken -> {
                int last = salts.size() - 1;
                boolean asBefore = last > 0 && salts.get(last).equals(salts.get(last - 1));
                throw asBefore ? broken.asSymptom() : broken;
            });
        }
    }

    @Property(tries = DigestHistories.TRIES)
    @Check(rules = {"D1", "D2", "D3", "D4"})
    void anyHistoryOfDigests(@ForAll("digests") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> digests() {
        return DigestHistories.digests();
    }

    @Property(tries = DigestHistories.TRIES)
    @Check(rules = {"D1", "D2", "D3", "D4"})
    void anyHistoryOfAnswers(@ForAll("answers") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> answers() {
        return DigestHistories.answers();
    }

    @Property(tries = DigestHistories.LARGE)
    @Check(rules = {"D1", "D2", "D3", "D4"})
    void largeSets(@ForAll("large") List<Step> steps) {
        play(steps);
    }

    @Provide
    Arbitrary<List<Step>> large() {
        return DigestHistories.large();
    }

    private void play(List<Step> steps) {
        History.demand(Task.DIGEST, steps, this::whatIsNotInTheDigestIsLacking);
    }
}
