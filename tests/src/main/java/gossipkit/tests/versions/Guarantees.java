package gossipkit.tests.versions;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.versions.harness.Workload;
import gossipkit.tests.versions.harness.WorkloadRun;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks the guarantees of the lab "versions". The rules fix every result, so correct code never fails by chance. */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    @Property(tries = Workload.RUNS)
    @Check(rules = {})
    void noWriteIsLost(@ForAll("workloads") List<Workload.Step> steps) {
        WorkloadRun.demandNone(WorkloadRun.Fault.LOST, steps);
    }

    @Property(tries = Workload.RUNS)
    @Check(rules = {})
    void replacedValuesStayGone(@ForAll("workloads") List<Workload.Step> steps) {
        WorkloadRun.demandNone(WorkloadRun.Fault.STALE, steps);
    }

    @Property(tries = Workload.RUNS)
    @Check(rules = {})
    void replicasAgree(@ForAll("workloads") List<Workload.Step> steps) {
        WorkloadRun.demandNone(WorkloadRun.Fault.DIVERGED, steps);
    }

    @Example
    @Check(rules = {})
    void noWriteIsLostWithCompare() {
        noWriteIsLost(Workload.WITH_COMPARE);
    }

    @Example
    @Check(rules = {})
    void noWriteIsLostWithDelete() {
        noWriteIsLost(Workload.WITH_DELETE);
    }

    @Example
    @Check(rules = {})
    void noWriteIsLostWithRestart() {
        noWriteIsLost(Workload.WITH_RESTART);
    }

    @Example
    @Check(rules = {})
    void replacedValuesStayGoneWithDelete() {
        replacedValuesStayGone(Workload.WITH_DELETE);
    }

    @Provide
    Arbitrary<List<Workload.Step>> workloads() {
        return Workload.any();
    }
}
