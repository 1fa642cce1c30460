package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.engine.RunKind;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.host.Limits;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Estimates the longest time to grade a submission, when each task uses up its CPU time. Used for timeouts. */
public final class WorstCaseTime {

    /** Learners' tests have their limit twice: to find their kills, and to confirm them. */
    private static final Duration OF_OWN_TESTS = Limits.COMPUTING_OF_TESTS.multipliedBy(2);

    /** Time for starting and compiling, and for the runs that explain a failure. */
    private static final Duration OVERHEAD = Duration.ofMinutes(2);

    private WorstCaseTime() {}

    /**
     * In minutes on one core, rounded up. A task's visible and hidden checks each count with a limit of their own.
     *
     * @param withOwnTests whether the learner's tests are graded beside the code
     */
    public static long minutes(Lab lab, boolean withOwnTests) {
        if (lab.isTestsOnly()) {
            return OVERHEAD.plus(OF_OWN_TESTS).toMinutes();
        }
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        Duration total = Stream.concat(catalogue.checks().stream(), catalogue.guarantees().stream())
                .collect(Collectors.groupingBy(check -> check.item().id() + " " + check.hidden()))
                .values()
                .stream()
                .map(checks -> RunKind.of(lab).computingMax(lab, checks))
                .reduce(withOwnTests ? OVERHEAD.plus(OF_OWN_TESTS) : OVERHEAD, Duration::plus);
        return total.minusNanos(1).toMinutes() + 1;
    }
}
