package gossipkit.tests.versions;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;
import static gossipkit.tests.versions.harness.Values.NOTHING;
import static gossipkit.tests.versions.harness.Values.upTo;

import gossipkit.tests.Awkward;
import gossipkit.tests.Check;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.versions.harness.History;
import gossipkit.tests.versions.harness.Step;
import gossipkit.tests.versions.harness.Values;
import gossipkit.versions.Context;
import gossipkit.versions.Order;
import gossipkit.versions.Register;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

/** Task 1: which of two clients, or replicas, has seen more. */
@Checks(value = "compare", builtIn = true)
public class CompareChecks {

    private static final List<String> REPLICAS = List.of("a", "b", "c");

    /** Between these two, no double tells neighbours apart, and no int holds any. */
    private static final long LARGE = 1L << 60;

    private static final long LARGEST = 1L << 62;

    @Example
    @Check(rules = "C1")
    void eachAnswerIsGiven() {
        demandOrder(Order.EQUAL, upTo("a", 1), upTo("a", 1));
        demandOrder(Order.BEFORE, upTo("a", 1), upTo("a", 2));
        demandOrder(Order.AFTER, upTo("a", 2), upTo("a", 1));
        demandOrder(Order.CONCURRENT, upTo("a", 1), upTo("b", 1));
    }

    @Property(tries = 150)
    @Check(rules = "C1", direct = true)
    void contextsAreComparedAsSets(
            @ForAll @Size(3) List<@IntRange(max = 2) Integer> left,
            @ForAll @Size(3) List<@IntRange(max = 2) Integer> right) {
        demandOrder(context(left), context(right));
    }

    private static Context context(List<Integer> numbers) {
        Map<String, Long> vector = new TreeMap<>();
        for (int i = 0; i < REPLICAS.size(); i++) {
            if (numbers.get(i) > 0) {
                vector.put(REPLICAS.get(i), (long) numbers.get(i));
            }
        }
        return new Context(vector);
    }

    @Property(tries = 20)
    @Check(rules = "C1")
    void largeNumbersAreComparedExactly(@ForAll @LongRange(min = LARGE, max = LARGEST - 1) long number) {
        demandOrder(Order.EQUAL, upTo("a", number), upTo("a", number));
        demandOrder(Order.BEFORE, upTo("a", number), upTo("a", number + 1));
        demandOrder(Order.AFTER, upTo("a", number), upTo("a", 1));
    }

    /** The contexts are equal but for two entries at most, of which each may be missing on either side. */
    @Property(tries = 100)
    @Check(rules = "C1", direct = true)
    void anyReplicaMayMakeTheDifference(
            @ForAll("sizes") int size,
            @ForAll @IntRange(max = 999) int first,
            @ForAll @Size(max = 2) List<@IntRange(max = 999) Integer> places,
            @ForAll @Size(2) List<Boolean> lowerOnTheLeft,
            @ForAll boolean missing) {
        List<String> names = new ArrayList<>(Awkward.NAMES);
        Collections.rotate(names, -first);
        IntStream.range(names.size(), size).forEach(number -> names.add("r" + number));
        Map<String, Long> left = new TreeMap<>();
        for (int place = 0; place < size; place++) {
            long number = Awkward.NUMBERS.get((first + place) % Awkward.NUMBERS.size());
            // Near the highest number that is allowed, a sum of the entries overflows.
            left.put(names.get(place), first % 2 == 1 ? (1L << 62) - number : number);
        }
        Map<String, Long> right = new TreeMap<>(left);
        for (int index = 0; index < places.size(); index++) {
            (lowerOnTheLeft.get(index) ? left : right)
                    .computeIfPresent(
                            names.get(places.get(index) % size), (name, number) -> missing ? null : number - 1);
        }
        demandOrder(new Context(left), new Context(right));
    }

    @Provide
    Arbitrary<Integer> sizes() {
        return Arbitraries.of(2, 3, Awkward.NAMES.size(), Awkward.MANY);
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = "C1")
    void anyHistoryOfComparisons(@ForAll("histories") List<Step> steps) {
        History.demand(1, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.histories(List.of("a"), Step.Action.COMPARE);
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefused() {
        Register register = Subject.make(Register.class, "a");
        demandRefused("compare(null, {})", () -> register.compare(null, NOTHING));
        demandRefused("compare({}, null)", () -> register.compare(NOTHING, null));
    }

    private static void demandOrder(Context left, Context right) {
        demandOrder(Values.order(left, right), left, right);
    }

    private static void demandOrder(Order expected, Context left, Context right) {
        Register register = Subject.make(Register.class, "a");
        CheckStep.nextCall()
                .judge(() -> demandEqual(
                        "C1", "compare(" + left + ", " + right + ")", expected, register.compare(left, right)));
    }
}
