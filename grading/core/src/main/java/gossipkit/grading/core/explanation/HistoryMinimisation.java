package gossipkit.grading.core.explanation;

import gossipkit.grading.core.engine.Binding;
import gossipkit.grading.core.engine.Diagnosis;
import gossipkit.grading.core.engine.GuardedObject;
import gossipkit.grading.core.engine.SamplePlayer;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Outcome;
import gossipkit.tests.Minimiser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Shortens the history of one run of a check, by playing each shorter history that {@link Minimiser} proposes. */
public final class HistoryMinimisation {

    /** Counted in calls, since a limit in seconds would give other reports on other machines. */
    private static final int CALLS_MAX = 60_000;

    private static final int RUN_OVERHEAD_IN_CALLS = 5;

    private final SamplePlayer player;
    private final CheckInfo check;
    private final List<Object> arguments;
    private final List<String> awkward = new ArrayList<>();
    private long callsLeft = CALLS_MAX;

    /** The arguments of the shortest run. {@code awkward} describes the edge-case values that the failure needs. */
    public record Shortest(List<Object> arguments, List<String> awkward) {}

    public HistoryMinimisation(SamplePlayer player, CheckInfo check, List<Object> arguments) {
        this.player = player;
        this.check = check;
        this.arguments = new ArrayList<>(arguments);
    }

    /** Empty if the check has no history, or its failure does not come again or is too costly to look for. */
    static Optional<Shortest> of(SamplePlayer player, CheckResult failed) {
        if (!failed.playsHistory() || failed.outcome() == Outcome.TIMED_OUT) {
            return Optional.empty();
        }
        // The points are decided by now, so these calls need not fit into what the grade has left.
        Binding binding = player.bind(/* recorder= */ null);
        Optional<Shortest> shortest =
                new HistoryMinimisation(player, failed.check(), failed.sample()).shortestWithSameMistake();
        binding.requireNoFault();
        return shortest;
    }

    private Optional<Shortest> shortestWithSameMistake() {
        return play(arguments)
                .filter(wanted -> !wanted.isCostly())
                .map(wanted ->
                        shortest(found -> found.filter(wanted::isSameMistake).isPresent()));
    }

    /** @param isWanted decides from a candidate's failure (empty if it passed) whether to accept the candidate */
    public Shortest shortest(Predicate<Optional<Diagnosis>> isWanted) {
        for (int index = 0; index < arguments.size(); index++) {
            if (Minimiser.isHistory(arguments.get(index))) {
                minimise(index, (List<?>) arguments.get(index), isWanted);
            }
        }
        return new Shortest(arguments, awkward);
    }

    private <T> void minimise(int index, List<T> history, Predicate<Optional<Diagnosis>> isWanted) {
        Minimiser.Result result = Minimiser.minimise(
                history,
                candidate -> {
                    List<Object> changed = new ArrayList<>(arguments);
                    changed.set(index, candidate);
                    return isWanted.test(play(changed));
                },
                () -> callsLeft <= 0);
        arguments.set(index, result.steps());
        awkward.addAll(result.awkward());
    }

    private Optional<Diagnosis> play(List<Object> candidate) {
        long before = GuardedObject.calls();
        Optional<Diagnosis> found = player.play(check, candidate, /* recorder= */ null);
        player.subject().endRun();
        callsLeft -= RUN_OVERHEAD_IN_CALLS + GuardedObject.calls() - before;
        if (found.filter(Diagnosis::isCostly).isPresent()) {
            callsLeft = 0;
        }
        return found;
    }
}
