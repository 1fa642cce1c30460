package gossipkit.grading.mutation;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.report.owntests.MutantPoints;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Gives each new mutant its line in {@code mutants/kills.txt}, and takes those away that are no mutants any more.
 * Mutants of the bonus have none, and neither have those of a lab without any number in the table: they are all worth
 * the same. The other lines stay as they are: what a learner's test is worth must not move because a check was added.
 * A mutant that is only stopped at a limit gets no line either.
 */
public final class KillsRefresh {

    private KillsRefresh() {}

    /**
     * What was done, a line for each mutant.
     *
     * @param changes lines that came or went
     * @param refused mutants that no check kills, and so have no line
     */
    public record Result(List<String> changes, List<String> refused) {}

    /** The mutants without a line. */
    public static List<KnownMutant> without(KillsTable table, List<KnownMutant> mutants) {
        Set<Lab> weighted = mutants.stream()
                .filter(mutant ->
                        table.checks().getOrDefault(mutant.id(), MutantPoints.LEFT_OUT) != MutantPoints.LEFT_OUT)
                .map(KnownMutant::lab)
                .collect(Collectors.toSet());
        return KnownMutants.ofBase(mutants).stream()
                .filter(mutant -> weighted.contains(mutant.lab()))
                .filter(mutant -> !table.checks().containsKey(mutant.id()))
                .toList();
    }

    /**
     * Brings the table up to date.
     *
     * @param file the table
     * @param catalogue all mutants that there are, of whatever lab
     * @param run finds out what kills the new ones
     * @param progress told about each that is done
     */
    public static Result run(Path file, List<KnownMutant> catalogue, MutantRun run, Progress progress) {
        List<KnownMutant> mutants = KnownMutants.ofBase(catalogue);
        KillsTable old = KillsTable.read(file);
        Map<String, Integer> checks = new TreeMap<>(old.checks());
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        checks.keySet().retainAll(mutants.stream().map(KnownMutant::id).toList());
        old.checks().keySet().stream()
                .filter(id -> !checks.containsKey(id))
                .forEach(id -> result.changes().add("- " + id));
        List<KnownMutant> added = without(old, mutants);
        for (KnownMutant mutant : added) {
            List<MutantFailures> runs = run.grade(mutant, run.seeds());
            MutantResult.Status status =
                    MutantResult.of(mutant, runs, run.catalogue()).status();
            if (status != MutantResult.Status.KILLED) {
                result.refused().add(mutant.id() + " " + status);
            } else if (runs.stream().noneMatch(one -> one.failed().isEmpty())) {
                List<String> failed = new ArrayList<>(runs.get(0).failed());
                runs.forEach(one -> failed.retainAll(one.failed()));
                checks.put(mutant.id(), failed.size());
                result.changes().add("+ " + mutant.id() + " " + failed.size());
            }
            progress.ended(added.indexOf(mutant) + 1, added.size());
        }
        if (!checks.equals(old.checks())) {
            OutputFolder.writeFile(file, new KillsTable(old.remarks(), checks).text());
        }
        return result;
    }
}
