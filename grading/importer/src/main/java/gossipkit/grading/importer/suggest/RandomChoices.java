package gossipkit.grading.importer.suggest;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** Makes the random choices of the fuzzer that generates suggested tests. The same seed gives the same choices. */
final class RandomChoices {

    private static final int REPEATS_MAX = 12;

    private final SplittableRandom random;

    RandomChoices(long seed) {
        random = new SplittableRandom(seed);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    <T> T of(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /** A random sublist, often of one element. It is a view of the list. */
    <T> List<T> sublistOf(List<T> all) {
        if (all.isEmpty()) {
            return all;
        }
        int start = below(all.size());
        return all.subList(start, start + 1 + (oneIn(2) ? 0 : below(all.size() - start)));
    }

    /** Copies the list, and removes, repeats, reverses or replaces a sublist, or inserts a part of the donor. */
    <T> List<T> edited(List<T> original, List<T> donor) {
        List<T> edited = new ArrayList<>(original);
        List<T> sublist = sublistOf(edited);
        switch (below(6)) {
            case 0 -> sublist.clear();
            case 1 ->
                Collections.nCopies(oneIn(4) ? below(REPEATS_MAX) : 1, List.copyOf(sublist))
                        .forEach(sublist::addAll);
            case 2 -> Collections.reverse(sublist);
            case 3 -> {
                sublist.clear();
                sublist.addAll(sublistOf(donor));
            }
            case 4 -> edited.addAll(oneIn(2) ? 0 : edited.size(), oneIn(2) ? donor : sublistOf(donor));
            default -> edited.addAll(below(edited.size() + 1), sublistOf(donor));
        }
        return edited;
    }
}
