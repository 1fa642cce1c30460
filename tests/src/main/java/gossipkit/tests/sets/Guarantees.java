package gossipkit.tests.sets;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.sets.harness.Workload;
import gossipkit.tests.sets.harness.WorkloadRun;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks the guarantees of the lab "sets". The rules fix every result, so correct code never fails by chance. */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    @Property(tries = Workload.RUNS)
    @Check(rules = {})
    void noAddIsLost(@ForAll("workloads") List<Workload.Step> steps) {
        WorkloadRun.demandNone(WorkloadRun.Fault.LOST, steps);
    }

    @Property(tries = Workload.RUNS)
    @Check(rules = {})
    void removedElementsStayGone(@ForAll("workloads") List<Workload.Step> steps) {
        WorkloadRun.demandNone(WorkloadRun.Fault.STALE, steps);
    }

    @Property(tries = Workload.RUNS)
    @Check(rules = {})
    void replicasAgree(@ForAll("workloads") List<Workload.Step> steps) {
        WorkloadRun.demandNone(WorkloadRun.Fault.DIVERGED, steps);
    }

    @Property(tries = Workload.RUNS)
    @Check(rules = {})
    void eachCallIsCountedOnce(@ForAll("workloads") List<Workload.Step> steps) {
        WorkloadRun.demandNone(WorkloadRun.Fault.MISCOUNTED, steps);
    }

    @Provide
    Arbitrary<List<Workload.Step>> workloads() {
        return Workload.any();
    }
}
