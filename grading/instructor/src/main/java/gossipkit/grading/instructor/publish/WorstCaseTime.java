package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.imported.CheckLimits;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.host.Limits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Estimates how long the code of a submission is graded if each task uses up its CPU time. */
public final class WorstCaseTime {

    /** Time for starting and compiling, and for the runs that explain a failure. */
    private static final Duration OVERHEAD = Duration.ofMinutes(2);

    /** Extra time for each test: a slow one first runs without the optimising compiler, and restarts in a new process. */
    private static final Duration RESTART = Duration.ofSeconds(5);

    private WorstCaseTime() {}

    /** In minutes on one core, rounded up. */
    public static long minutes(Lab lab) {
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        Duration sum = Stream.concat(catalogue.checks().stream(), catalogue.guarantees().stream())
                .collect(Collectors.groupingBy(check -> check.item().id() + " " + check.hidden()))
                .values()
                .stream()
                .map(checks -> lab.isImported() ? ofTests(lab, checks) : Limits.COMPUTING_OF_TASK)
                .reduce(OVERHEAD, Duration::plus);
        return sum.minusNanos(1).toMinutes() + 1;
    }

    private static Duration ofTests(Lab lab, List<CheckInfo> checks) {
        Duration longest = Duration.ZERO;
        Duration sum = Duration.ZERO;
        for (CheckInfo check : checks) {
            Duration limit = CheckLimits.of(check, true).computing(Duration.ZERO);
            longest = Collections.max(List.of(longest, limit));
            sum = sum.plus(limit.multipliedBy(lab.weights().rows(check.id()).orElse(1)))
                    .plus(RESTART);
        }
        return Collections.min(List.of(
                sum, CheckLimits.computingOfTask(lab.limitFactor(), longest).plus(longest)));
    }
}
