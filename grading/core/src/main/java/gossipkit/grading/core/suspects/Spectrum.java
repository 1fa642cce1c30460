package gossipkit.grading.core.suspects;

import gossipkit.grading.core.result.Failure.Place;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Counts the failing and the passing runs that reach each probe, and ranks the lines by that. */
public final class Spectrum {

    /** With 1, the order would be Ochiai's. */
    private static final int RECALL_POWER = 4;

    /** A line's best probe counts most, and its others decide between lines that are close. */
    private static final int BEST_PROBE_POWER = 4;

    private static final int PASSING_RUNS_MIN = 4;
    private static final double PASSING_SHARE_MAX = 0.75;
    private static final Comparator<Place> IN_THE_SOURCE =
            Comparator.comparing(Place::file).thenComparingInt(Place::line);

    private final List<Place> places;
    private final int[] failing;
    private final int[] passing;
    private int failingRuns;
    private int passingRuns;

    /** @param places the line of each probe, by its number */
    public Spectrum(List<Place> places) {
        this.places = places;
        this.failing = new int[places.size()];
        this.passing = new int[places.size()];
    }

    /** A failing run has reached those probes. */
    public void addFailing(BitSet probes) {
        failingRuns++;
        count(probes, failing);
    }

    /** A passing run has reached those probes. */
    public void addPassing(BitSet probes) {
        passingRuns++;
        count(probes, passing);
    }

    /** The set comes from the submission's process, and may name probes that do not exist. */
    private static void count(BitSet probes, int[] runs) {
        probes.get(0, runs.length).stream().forEach(probe -> runs[probe]++);
    }

    /** The lines among those candidates that stand out, the best guess first. */
    public List<Place> rank(Predicate<Place> candidates) {
        Map<Place, Double> scores = new TreeMap<>(IN_THE_SOURCE);
        for (int probe = 0; probe < places.size(); probe++) {
            if (standsOut(probe) && candidates.test(places.get(probe))) {
                scores.merge(places.get(probe), StrictMath.pow(score(probe), BEST_PROBE_POWER), Double::sum);
            }
        }
        return scores.keySet().stream()
                .sorted(Comparator.<Place, Double>comparing(scores::get).reversed())
                .toList();
    }

    private boolean standsOut(int probe) {
        return failing[probe] > 0
                && passingRuns >= PASSING_RUNS_MIN
                && passing[probe] <= PASSING_SHARE_MAX * passingRuns;
    }

    /** Ochiai's measure, squared, with more weight on the failing runs: they have one cause, so all must reach it. */
    private double score(int probe) {
        double recall = (double) failing[probe] / failingRuns;
        double precision = (double) failing[probe] / (failing[probe] + passing[probe]);
        return StrictMath.pow(recall, RECALL_POWER) * precision;
    }
}
