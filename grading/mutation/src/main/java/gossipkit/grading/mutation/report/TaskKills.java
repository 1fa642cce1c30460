package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitMutation;
import java.util.List;
import java.util.stream.Stream;

/**
 * How many mutants the checks of one task kill.
 *
 * @param ofMatrix a mutant counts for each task that kills it
 * @param ofPit those of PIT on the reference, which stops at the first check that fails
 */
public record TaskKills(Item task, long ofMatrix, long ofPit) {

    /** In the order of the lab's tasks. */
    static List<TaskKills> of(InstructorReport report) {
        return report.lab().items().stream()
                .map(task -> new TaskKills(
                        task,
                        count(task, report.matrix().mutants().stream().map(MutantResult::killedBy)),
                        count(task, report.pit().reference().mutations().map(PitMutation::killedBy))))
                .toList();
    }

    private static long count(Item task, Stream<List<String>> killersByMutant) {
        return killersByMutant
                .filter(killers -> killers.stream().anyMatch(check -> check.startsWith(task.id() + ".")))
                .count();
    }
}
