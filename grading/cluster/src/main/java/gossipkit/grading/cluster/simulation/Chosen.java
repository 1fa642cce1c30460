package gossipkit.grading.cluster.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Whom a fault is about: so many members, drawn by the seed, or some by name or by place: {@code node7}, {@code
 * node1-node5}, {@code 0-4}. Places count from 0, so that the first of 50 members is {@code node1}, at place 0, and the
 * last one {@code node50}, at place 49.
 *
 * @param count how many are drawn; 0 if they are given
 * @param numbers of those given, from 1, in their order
 * @param text as it was written
 */
record Chosen(int count, Set<Integer> numbers, String text) {

    private static final Pattern ONE = Pattern.compile("(node)?([0-9]{1,9})");

    /**
     * {@code 3} for so many, or a list.
     *
     * @throws IllegalArgumentException if it is anything else
     */
    static Chosen parse(String text) {
        if (!text.matches("[0-9]{1,9}")) {
            return list(text);
        }
        int count = Integer.parseInt(text);
        if (count == 0) {
            throw new IllegalArgumentException("'0' is too few: at least 1");
        }
        return new Chosen(count, Set.of(), text);
    }

    /** @throws IllegalArgumentException if it names no members */
    static Chosen list(String text) {
        Set<Integer> numbers = new LinkedHashSet<>();
        for (String part : text.split(",", -1)) {
            int dash = part.indexOf('-');
            int first = number(dash < 0 ? part : part.substring(0, dash), text);
            int last = dash < 0 ? first : number(part.substring(dash + 1), text);
            if (first > last) {
                throw new IllegalArgumentException("'" + part + "' begins after its end");
            }
            // A range beyond any cluster is refused later anyway: it need not be spelled out.
            for (int number = first; number < Math.min(last, Scenario.MEMBERS_MAX + 2); number++) {
                numbers.add(number);
            }
            numbers.add(last);
        }
        return new Chosen(0, Collections.unmodifiableSet(numbers), text);
    }

    private static int number(String part, String text) {
        Matcher one = ONE.matcher(part);
        if (!one.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' names no members: node7, node1-node5, or places from 0 on as in 0-4");
        }
        int digits = Integer.parseInt(one.group(2));
        return one.group(1) == null ? digits + 1 : digits;
    }

    /** @throws IllegalArgumentException if there are not so many, or not those */
    void requireWithin(int members) {
        if (count > members) {
            throw new IllegalArgumentException(count + " of " + members + " members are too many");
        }
        for (int number : numbers) {
            if (number < 1 || number > members) {
                throw new IllegalArgumentException("there is no node" + number + " in '" + text + "': the " + members
                        + " are node1 to node" + members + ", at places 0 to " + (members - 1));
            }
        }
    }

    /** Those meant: as many of the candidates as there are and are asked for, or those given, candidates or not. */
    Collection<Integer> among(List<Integer> candidates, SplittableRandom random) {
        if (count == 0) {
            return numbers;
        }
        List<Integer> left = new ArrayList<>(candidates);
        Set<Integer> drawn = new TreeSet<>();
        while (drawn.size() < count && !left.isEmpty()) {
            drawn.add(left.remove(random.nextInt(left.size())));
        }
        return drawn;
    }
}
