package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitMutation;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.PitTarget;
import gossipkit.grading.mutation.Score;
import gossipkit.grading.mutation.Survivor;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a later report is compared with.
 *
 * @param kit the kit's version
 * @param seed the first seed of the kill matrix
 * @param seeds with how many seeds in a row
 * @param checks all ids
 * @param mutants what became of each known mutant
 * @param pit PIT's score on the reference without excluded mutants, or null
 * @param survivors the mutations that survived PIT, as their list names them
 * @param variants PIT's score on the variants without excluded mutants, or null
 * @param written the score of the written mutants, if it is known
 * @param variantSurvivors the mutations that survived PIT in a variant, each with that variant's name, if they are known
 */
record Snapshot(
        String kit,
        long seed,
        int seeds,
        List<String> checks,
        SortedMap<String, Fate> mutants,
        Score pit,
        List<String> survivors,
        Score variants,
        Optional<Score> written,
        Optional<List<String>> variantSurvivors) {

    /**
     * What became of a mutant.
     *
     * @param status as that report has named it
     * @param killedBy the ids of the checks
     */
    record Fate(String status, List<String> killedBy) {

        boolean is(MutantResult.Status other) {
            return other.name().equals(status);
        }
    }

    static Snapshot of(InstructorReport report) {
        SortedMap<String, Fate> fates = new TreeMap<>();
        report.matrix()
                .mutants()
                .forEach(result ->
                        fates.put(result.mutant().id(), new Fate(result.status().name(), result.killedBy())));
        return new Snapshot(
                report.matrix().reference().header().kit(),
                report.matrix().seed(),
                report.matrix().seeds(),
                report.matrix().checks().stream().map(check -> check.check()).toList(),
                fates,
                score(report.pit().reference()),
                report.pit().reference().results().stream()
                        .flatMap(pit -> pit.survivors().stream())
                        .map(PitMutation::key)
                        .toList(),
                score(report.pit().ofVariants()),
                Optional.of(report.score()),
                Optional.of(report.pit().variants().stream()
                        .flatMap(variant -> variant.survivors().stream())
                        .map(Snapshot::nameOf)
                        .toList()));
    }

    /** How {@link #survivors} or {@link #variantSurvivors} lists that one. Several can have the same name. */
    static String nameOf(Survivor survivor) {
        PitTarget target = survivor.target();
        return (target.isReference() ? "" : target.sources().name() + ": ")
                + survivor.mutation().key();
    }

    private static Score score(PitOutcome outcome) {
        return outcome.results().map(PitResults::scoreWithoutExcluded).orElse(null);
    }

    /** Whose report it seems to be: the lab that has the items of the most of its checks, if any has one. */
    Optional<Lab> lab() {
        return Labs.allWhole().stream().filter(lab -> checksOf(lab) > 0).max(Comparator.comparingLong(this::checksOf));
    }

    private long checksOf(Lab lab) {
        return checks.stream()
                .filter(check -> lab.item(check.split("\\.")[0]).isPresent())
                .count();
    }
}
