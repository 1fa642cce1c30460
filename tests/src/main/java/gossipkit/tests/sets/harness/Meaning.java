package gossipkit.tests.sets.harness;

import gossipkit.sets.Dot;
import gossipkit.sets.SetState;
import gossipkit.tests.Contrast;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a state says, however it is written down.
 *
 * @param dots all seen dots: those alive with their elements, the dead with nothing
 * @param increments as in the state
 * @param decrements as in the state
 */
public record Meaning(Map<Dot, Optional<String>> dots, Map<String, Long> increments, Map<String, Long> decrements) {

    /** Of the state that says nothing. */
    public static final Meaning NOTHING = of(SetState.empty());

    private static final Optional<String> DEAD = Optional.empty();

    /** What that state says. */
    public static Meaning of(SetState state) {
        Map<Dot, Optional<String>> dots = new TreeMap<>();
        state.clock().forEach((replica, last) -> {
            for (long number = 1; number <= last; number++) {
                dots.put(new Dot(replica, number), DEAD);
            }
        });
        state.cloud().forEach(dot -> dots.put(dot, DEAD));
        state.alive().forEach((dot, element) -> dots.put(dot, Optional.of(element)));
        return new Meaning(dots, state.increments(), state.decrements());
    }

    /** That state if it says just that of dots and nothing of counts, or else one that does. */
    public static SetState rightOne(SetState state, Map<Dot, Optional<String>> dots) {
        Meaning right = new Meaning(dots, Map.of(), Map.of());
        return of(state).equals(right) ? state : right.normalForm();
    }

    /** What a replica knows after that call: rules C1 and E2 to E4. */
    Meaning after(Step call) {
        String replica = call.replica();
        if (call.action() == Step.Action.INCREMENT) {
            return new Meaning(dots, oneMore(increments, replica), decrements);
        } else if (call.action() == Step.Action.DECREMENT) {
            return new Meaning(dots, increments, oneMore(decrements, replica));
        }
        Map<Dot, Optional<String>> after = new TreeMap<>(dots);
        dotsOf(call.element()).forEach(dot -> after.put(dot, DEAD));
        if (call.action() == Step.Action.ADD) {
            after.put(nextDot(replica), Optional.of(call.element()));
        }
        return new Meaning(after, increments, decrements);
    }

    /** The same after that replica has gone on until its counts have that height, and perhaps its dots too. */
    Meaning later(String replica, long height, boolean withDots) {
        Map<Dot, Optional<String>> after = new TreeMap<>(dots);
        for (long number = nextDot(replica).number(); withDots && number <= height; number++) {
            after.put(new Dot(replica, number), DEAD);
        }
        return new Meaning(
                after, larger(increments, Map.of(replica, height)), larger(decrements, Map.of(replica, height + 1)));
    }

    /** The least that a new replica with that id must be shown: its highest dot, and its own counts. */
    Meaning leastToGoOn(String replica) {
        long next = nextDot(replica).number();
        return new Meaning(
                only(dots, dot -> dot.replica().equals(replica) && dot.number() == next - 1),
                only(increments, replica::equals),
                only(decrements, replica::equals));
    }

    private static <K, V> Map<K, V> only(Map<K, V> all, Predicate<K> wanted) {
        Map<K, V> some = new TreeMap<>(all);
        some.keySet().removeIf(wanted.negate());
        return some;
    }

    /** The name of the next add of that replica: rule E3. */
    Dot nextDot(String replica) {
        long highest = dots.keySet().stream()
                .filter(dot -> dot.replica().equals(replica))
                .mapToLong(Dot::number)
                .max()
                .orElse(0);
        return new Dot(replica, highest + 1);
    }

    private static Map<String, Long> oneMore(Map<String, Long> counts, String replica) {
        Map<String, Long> after = new TreeMap<>(counts);
        after.merge(replica, 1L, Long::sum);
        return after;
    }

    /** What a replica knows that knew both: rules M1 and C3. */
    public Meaning and(Meaning other) {
        Map<Dot, Optional<String>> both = new TreeMap<>(dots);
        other.dots.forEach((dot, its) -> both.merge(dot, its, (one, two) -> one.equals(two) ? one : DEAD));
        return new Meaning(both, larger(increments, other.increments), larger(decrements, other.decrements));
    }

    private static Map<String, Long> larger(Map<String, Long> counts, Map<String, Long> others) {
        Map<String, Long> larger = new TreeMap<>(counts);
        others.forEach((replica, count) -> larger.merge(replica, count, Math::max));
        return larger;
    }

    /** What is new since then: rule D1. */
    Meaning since(Meaning before) {
        return new Meaning(
                news(dots, before.dots), news(increments, before.increments), news(decrements, before.decrements));
    }

    private static <K, V> Map<K, V> news(Map<K, V> after, Map<K, V> before) {
        return after == before ? Map.of() : only(after, key -> !after.get(key).equals(before.get(key)));
    }

    /** {@code a:1 alive with milk}, {@code a:1 dead}, {@code a:1 unseen}. */
    String stage(Dot dot) {
        return dot + " " + (dots.containsKey(dot) ? stageOf(dots.get(dot)) : "unseen");
    }

    private static String stageOf(Optional<String> element) {
        return element.map(alive -> "alive with " + Contrast.element(alive)).orElse("dead");
    }

    /** The stage of each dot that it has seen, and each count, by name. */
    Map<String, String> texts() {
        Map<String, String> texts = new HashMap<>();
        dots.forEach((dot, element) -> texts.put("dot " + dot, stageOf(element)));
        increments.forEach((replica, count) -> texts.put("increments of " + replica, count.toString()));
        decrements.forEach((replica, count) -> texts.put("decrements of " + replica, count.toString()));
        return texts;
    }

    /** The first dot that has another stage in the other one. */
    Optional<Dot> firstDifference(Meaning other) {
        return dots == other.dots
                ? Optional.empty()
                : Stream.concat(dots.keySet().stream(), other.dots.keySet().stream())
                        .filter(dot -> !Objects.equals(dots.get(dot), other.dots.get(dot)))
                        .min(Comparator.naturalOrder());
    }

    /** Whether it has seen a dot and not the one before it. */
    boolean hasGaps() {
        Map<String, Long> counts = new HashMap<>();
        return new TreeMap<>(dots)
                .keySet().stream().anyMatch(dot -> counts.merge(dot.replica(), 1L, Long::sum) != dot.number());
    }

    /** Those that are alive with that element. */
    Stream<Dot> dotsOf(String element) {
        Optional<String> alive = Optional.of(element);
        return dots.entrySet().stream()
                .filter(dot -> dot.getValue().equals(alive))
                .map(Map.Entry::getKey);
    }

    /** Whether two dots of one replica are alive with that element: only a lost delta leads to that (M2). */
    boolean hasTwinDots(String element) {
        Set<String> replicas = new TreeSet<>();
        return dotsOf(element).anyMatch(dot -> !replicas.add(dot.replica()));
    }

    /** Those that have a dot alive: rule E1. */
    public Set<String> elements() {
        return dots.values().stream().flatMap(Optional::stream).collect(Collectors.toSet());
    }

    /** Increments less decrements: rule C2. */
    long counter() {
        return sum(increments) - sum(decrements);
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** How a replica has to write it down: rule N1. */
    SetState normalForm() {
        Map<Dot, String> alive = new TreeMap<>();
        Map<String, Long> clock = new TreeMap<>();
        Set<Dot> cloud = new TreeSet<>();
        new TreeMap<>(dots).forEach((dot, its) -> {
            its.ifPresent(element -> alive.put(dot, element));
            // The dots come in order: each either follows the clock, or there is a gap before it.
            if (dot.number() == clock.getOrDefault(dot.replica(), 0L) + 1) {
                clock.put(dot.replica(), dot.number());
            } else {
                cloud.add(dot);
            }
        });
        return new SetState(alive, clock, cloud, increments, decrements);
    }
}
