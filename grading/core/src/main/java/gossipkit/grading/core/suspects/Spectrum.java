package gossipkit.grading.core.suspects;

import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Suspects;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Counts the failing and the passing runs that reach each probe, and ranks the lines by that. */
public final class Spectrum {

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

    /** The lines that stand out among those candidates, the best guess first. */
    public List<Place> suspects(Predicate<Place> candidates) {
        return IntStream.range(0, places.size())
                .filter(probe -> failing[probe] > 0 && 2 * passing[probe] < passingRuns)
                .boxed()
                .sorted(Comparator.comparingDouble(this::score)
                        .reversed()
                        .thenComparing(
                                places::get, Comparator.comparing(Place::file).thenComparing(Place::line)))
                .map(places::get)
                .filter(candidates)
                .distinct()
                .limit(Suspects.LINES_MAX)
                .toList();
    }

    private double score(int probe) {
        return StrictMath.pow(failing[probe], 5) / (failing[probe] + passing[probe]);
    }
}
