package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitMutation;
import java.util.List;
import java.util.stream.Stream;

/**
 * How many mutants the checks of one task kill, for the chart in the mutation report.
 *
 * @param ofMatrix the killed mutants of the kill matrix; a mutant counts for each task that kills it
 * @param ofPit the killed PIT mutants of the reference; each counts only for its first failing check's task
 */
public record TaskKills(Item task, long ofMatrix, long ofPit) {

    static List<TaskKills> of(InstructorReport report) {
        return report.lab().items().stream()
                .map(task -> new TaskKills(
                        task,
                        count(
                                task,
                                report.matrix().mutants().stream()
                                        .filter(result -> result.status() == MutantResult.Status.KILLED)
                                        .map(MutantResult::killedBy)),
                        count(
                                task,
                                report.pit()
                                        .reference()
                                        .mutations()
                                        .filter(PitMutation::isKilled)
                                        .map(PitMutation::killedBy))))
                .toList();
    }

    private static long count(Item task, Stream<List<String>> killersByMutant) {
        return killersByMutant
                .filter(killers -> killers.stream().anyMatch(check -> check.startsWith(task.id() + ".")))
                .count();
    }
}
