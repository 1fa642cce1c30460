package gossipkit.grading.remote.host;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Remembers the loops in which a submission has hit its step limit, so that later checks can stop there early. Only
 * consecutive iterations count, so a later call that merely enters the loop often, or works long elsewhere, keeps its
 * full budget. A site is the place of a step, as packed by {@link StepSite}.
 */
public final class KnownEndlessLoops {

    /** The size of {@link #lateSites}, a prime. Colliding sites overwrite each other, but a set would be too slow. */
    private static final int SLOTS = 4_093;

    private final List<LoopNest> endlessNests = new ArrayList<>();
    private final int[] lateSites = new int[SLOTS];

    /** The loops of one method that were running when the steps ran out, and their iterations in the current call. */
    private record LoopNest(int[] sites, int[] rounds) {

        /** Counts an iteration; true once each loop is at the limit. Other steps of the loops' method reset all. */
        boolean isEndlessAt(int site) {
            if (StepSite.methodOf(site) != StepSite.methodOf(sites[0])) {
                return false;
            }
            int index = Arrays.binarySearch(sites, site);
            if (index < 0) {
                resetIterations();
                return false;
            }
            return ++rounds[index] == Limits.ROUNDS_OF_ENDLESS_LOOP
                    && IntStream.of(rounds).allMatch(count -> count >= Limits.ROUNDS_OF_ENDLESS_LOOP);
        }

        void resetIterations() {
            Arrays.fill(rounds, 0);
        }
    }

    public void forget() {
        endlessNests.clear();
    }

    boolean isEmpty() {
        return endlessNests.isEmpty();
    }

    void beginCall() {
        endlessNests.forEach(LoopNest::resetIterations);
        Arrays.fill(lateSites, 0);
    }

    /** Counts a step, and tells whether the call is stuck where an earlier one was. */
    boolean isEndlessAt(int site) {
        for (int index = 0; index < endlessNests.size(); index++) {
            if (endlessNests.get(index).isEndlessAt(site)) {
                return true;
            }
        }
        return false;
    }

    /** Notes a late step: one in the second half of the call's budget. */
    void noteLate(int site) {
        lateSites[Math.floorMod(site, SLOTS)] = site;
    }

    /** Called at the step limit. The call was stuck in each method that took late steps without being entered anew. */
    void rememberCall() {
        Map<Integer, List<Integer>> byMethod = IntStream.of(lateSites)
                .filter(site -> site != 0)
                .sorted()
                .boxed()
                .collect(Collectors.groupingBy(StepSite::methodOf, TreeMap::new, Collectors.toList()));
        byMethod.forEach((entrySite, late) -> {
            int[] sites = late.stream().mapToInt(Integer::intValue).toArray();
            boolean entered = late.contains(entrySite);
            if (!entered && endlessNests.stream().noneMatch(nest -> Arrays.equals(nest.sites, sites))) {
                endlessNests.add(new LoopNest(sites, new int[sites.length]));
            }
        });
    }
}
