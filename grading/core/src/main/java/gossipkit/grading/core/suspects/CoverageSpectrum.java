package gossipkit.grading.core.suspects;

import gossipkit.grading.core.result.Failure.Place;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Ranks suspicious lines by spectrum-based fault localisation: it counts the failing and passing runs that reach each
 * probe (see {@link MethodProbes}). The report shows one failing run, and only the lines of that run are ranked.
 */
public final class CoverageSpectrum {

    /** A line scores the sum of its probes' scores to this power, so that its best probe counts most. */
    private static final int BEST_PROBE_POWER = 4;

    private static final Comparator<Place> SOURCE_ORDER =
            Comparator.comparing(Place::file).thenComparingInt(Place::line);

    private final List<Place> places;
    private final BitSet shown;
    private final List<BitSet> failingLikeShown = new ArrayList<>();
    private final List<BitSet> failing = new ArrayList<>();
    private final Map<String, List<BitSet>> passingByCheck = new TreeMap<>();

    /**
     * @param places the line of each probe, by its number
     * @param shown the probes that the shown run reaches
     */
    public CoverageSpectrum(List<Place> places, BitSet shown) {
        this.places = places;
        this.shown = shown;
        addFailing(shown, true);
    }

    public void addFailing(BitSet probes, boolean hasSameCause) {
        failing.add(probes);
        if (hasSameCause) {
            failingLikeShown.add(probes);
        }
    }

    public void addPassing(String check, BitSet probes) {
        passingByCheck.computeIfAbsent(check, any -> new ArrayList<>()).add(probes);
    }

    /** The candidates that the shown run executes, the best guess first. */
    public List<Place> rank(Predicate<Place> candidates) {
        Map<Place, Double> scores = new TreeMap<>(SOURCE_ORDER);
        for (int probe = 0; probe < places.size(); probe++) {
            if (shown.get(probe) && candidates.test(places.get(probe))) {
                scores.merge(places.get(probe), StrictMath.pow(score(probe), BEST_PROBE_POWER), Double::sum);
            }
        }
        return scores.keySet().stream()
                .sorted(Comparator.<Place, Double>comparing(scores::get).reversed())
                .toList();
    }

    /**
     * A form of Ochiai's measure. Runs that break another rule count less, since they may show another bug. The passing
     * runs of one check are alike, so together they count as one.
     */
    private double score(int probe) {
        double failed = shareReaching(failing, probe) * failing.size();
        double passed = 0;
        for (List<BitSet> runs : passingByCheck.values()) {
            passed += shareReaching(runs, probe);
        }
        double recall = StrictMath.pow(shareReaching(failingLikeShown, probe), 2) * shareReaching(failing, probe);
        double precision = failed / (failed + passed);
        double specificity = 1 - passed / (passingByCheck.size() + 1);
        return recall * precision * specificity;
    }

    private static double shareReaching(List<BitSet> runs, int probe) {
        return (double) runs.stream().filter(run -> run.get(probe)).count() / runs.size();
    }
}
