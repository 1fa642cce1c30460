package gossipkit.tests.swim.model;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.swim.BootstrapChecks;
import gossipkit.tests.swim.DeadTransitionChecks;
import gossipkit.tests.swim.FanoutLimitChecks;
import gossipkit.tests.swim.IndirectProbeChecks;
import gossipkit.tests.swim.LeaveChecks;
import gossipkit.tests.swim.MetadataPropagationChecks;
import gossipkit.tests.swim.PingAckChecks;
import gossipkit.tests.swim.ProbeCycleChecks;
import gossipkit.tests.swim.RefutationChecks;
import gossipkit.tests.swim.SuspicionTimeoutChecks;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClauseTest {

    private static final List<Class<?>> TASKS = List.of(
            BootstrapChecks.class,
            ProbeCycleChecks.class,
            PingAckChecks.class,
            SuspicionTimeoutChecks.class,
            IndirectProbeChecks.class,
            RefutationChecks.class,
            DeadTransitionChecks.class,
            MetadataPropagationChecks.class,
            LeaveChecks.class,
            FanoutLimitChecks.class);

    /** A failure that blames another rule would cost all rules of the check. */
    @Test
    void theCheckOfEachTaskNamesTheRulesOfItsClauses() throws NoSuchMethodException {
        for (Class<?> checks : TASKS) {
            Check check = checks.getDeclaredMethod("anyHistory", List.class).getAnnotation(Check.class);
            List<String> rules = Stream.of(Clause.values())
                    .filter(clause -> clause.task() == TASKS.indexOf(checks) + 1)
                    .map(Clause::rule)
                    .distinct()
                    .toList();

            assertThat(check.rules()).as(checks.getSimpleName()).containsExactlyInAnyOrderElementsOf(rules);
        }
    }
}
