package gossipkit.grading.mutation.report;

import com.fasterxml.jackson.annotation.JsonInclude;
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
 * @param written the score of the written mutants; null before 1.6.0
 * @param variantSurvivors the mutations that survived PIT in a variant, each with that variant's name; null before 1.9.0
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
        Score written,
        @JsonInclude(JsonInclude.Include.NON_NULL) List<String> variantSurvivors) {

    /**
     * What became of a mutant.
     *
     * @param killedBy the ids of the checks
     */
    record Fate(MutantResult.Status status, List<String> killedBy) {}

    static Snapshot of(InstructorReport report) {
        SortedMap<String, Fate> fates = new TreeMap<>();
        report.matrix()
                .mutants()
                .forEach(result -> fates.put(result.mutant().id(), new Fate(result.status(), result.killedBy())));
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
                report.score(),
                report.pit().variants().stream()
                        .flatMap(variant -> variant.survivors().stream())
                        .map(Snapshot::nameOf)
                        .toList());
    }

    /** How {@link #survivors} or {@link #variantSurvivors} lists that one. Several can have the same name. */
    static String nameOf(Survivor survivor) {
        PitTarget target = survivor.target();
        return (target.isReference() ? "" : target.sources().name() + ": ")
                + survivor.mutation().key();
    }

    /** The share of all its mutants that is killed, whether written or generated. */
    Score scoreOfAll() {
        long killed = mutants.values().stream()
                .filter(fate -> fate.status() == MutantResult.Status.KILLED)
                .count();
        return new Score((int) killed, mutants.size());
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
