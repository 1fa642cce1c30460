package gossipkit.grading.endtoend.fairness.swim;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/** Makes all random choices of one member. */
final class Dice {

    private final RandomGenerator random;

    Dice(RandomGenerator random) {
        this.random = random;
    }

    int below(int bound) {
        return switch (Choice.RANDOM_SOURCE.chosen()) {
            case "derived-generator" -> new Random(random.nextLong()).nextInt(bound);
            case "next-int" -> random.nextInt(bound);
            case "next-double" -> (int) (random.nextDouble() * bound);
            default -> throw Choice.RANDOM_SOURCE.unhandled();
        };
    }

    /** Up to {@code count} distinct candidates, in random order. */
    <T> List<T> pick(List<T> candidates, int count) {
        List<T> rest = new ArrayList<>(candidates);
        List<T> picked = new ArrayList<>();
        while (picked.size() < count && !rest.isEmpty()) {
            picked.add(rest.remove(below(rest.size())));
        }
        return picked;
    }

    <T> List<T> shuffled(List<T> elements) {
        return pick(elements, elements.size());
    }
}
