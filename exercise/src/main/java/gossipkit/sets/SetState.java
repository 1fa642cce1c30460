package gossipkit.sets;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * All that a replica knows, or a part of it: a <em>delta</em>. To a state, a dot is <em>unseen</em>; or <em>alive</em>:
 * seen, and listed in {@code alive}; or <em>dead</em>: seen, and not listed there. All collections are copied,
 * unmodifiable and sorted.
 *
 * @param alive the dots that are alive, each with its element
 * @param clock {@code a=3} says that a:1, a:2 and a:3 are seen, and nothing of a:4
 * @param cloud more dots that are seen, one by one
 * @param increments for each replica, how often it has counted up; a replica that never has is not there
 * @param decrements for each replica, how often it has counted down; a replica that never has is not there
 */
public record SetState(
        Map<Dot, String> alive,
        Map<String, Long> clock,
        Set<Dot> cloud,
        Map<String, Long> increments,
        Map<String, Long> decrements) {

    private static final SetState EMPTY = new SetState(Map.of(), Map.of(), Set.of(), Map.of(), Map.of());

    /**
     * @throws NullPointerException if anything is null
     * @throws IllegalArgumentException if a number is below 1, or a dot alive that is not seen
     */
    public SetState {
        clock = numbers(clock);
        cloud = Collections.unmodifiableSortedSet(new TreeSet<>(cloud));
        increments = numbers(increments);
        decrements = numbers(decrements);
        alive = Collections.unmodifiableSortedMap(new TreeMap<>(alive));
        for (Map.Entry<Dot, String> entry : alive.entrySet()) {
            if (entry.getValue() == null) {
                throw new NullPointerException("the element of " + entry.getKey());
            }
            if (!seen(entry.getKey(), clock, cloud)) {
                throw new IllegalArgumentException(entry.getKey() + " is alive, but not seen");
            }
        }
    }

    private static Map<String, Long> numbers(Map<String, Long> numbers) {
        // Each entry has the form of a dot, which refuses what is not allowed here either.
        numbers.forEach(Dot::new);
        return Collections.unmodifiableSortedMap(new TreeMap<>(numbers));
    }

    private static boolean seen(Dot dot, Map<String, Long> clock, Set<Dot> cloud) {
        return dot.number() <= clock.getOrDefault(dot.replica(), 0L) || cloud.contains(dot);
    }

    /** The state that says nothing. */
    public static SetState empty() {
        return EMPTY;
    }

    /** Whether the clock or the cloud has that dot: then it is alive or dead. */
    public boolean seen(Dot dot) {
        return seen(dot, clock, cloud);
    }

    /** The parts that say something: {@code alive {a:3=milk} clock {a=1} cloud [a:3]}, or {@code nothing}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        append(text, "alive", visible(alive), alive.isEmpty());
        append(text, "clock", visible(clock), clock.isEmpty());
        append(text, "cloud", cloud.stream().map(SetState::visible).toList(), cloud.isEmpty());
        append(text, "increments", visible(increments), increments.isEmpty());
        append(text, "decrements", visible(decrements), decrements.isEmpty());
        return text.isEmpty() ? "nothing" : text.toString();
    }

    /** A blank element or replica gets quotes, so that a reader sees it. */
    private static String visible(Object part) {
        if (part instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> visible(entry.getKey()) + "=" + visible(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (part instanceof Dot dot) {
            return visible(dot.replica()) + ":" + dot.number();
        }
        return part.toString().isBlank() ? "\"" + part + "\"" : part.toString();
    }

    private static void append(StringBuilder text, String name, Object part, boolean isEmpty) {
        if (!isEmpty) {
            text.append(text.isEmpty() ? "" : " ").append(name).append(' ').append(part);
        }
    }
}
