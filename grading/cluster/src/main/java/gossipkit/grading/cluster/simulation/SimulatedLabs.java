package gossipkit.grading.cluster.simulation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.tests.simulation.SimulatedLab;
import java.util.List;
import java.util.stream.Collectors;

/** The labs whose members form clusters. */
public final class SimulatedLabs {

    private SimulatedLabs() {}

    /** All of them. */
    public static List<Lab> all() {
        return Labs.all().stream().filter(lab -> lab.simulation().isPresent()).toList();
    }

    /** @throws UsageError if the members of that lab form no clusters */
    public static SimulatedLab<?> of(Lab lab) {
        return make(lab.simulation()
                .orElseThrow(() -> new UsageError(
                        "the lab " + lab + " has no clusters to simulate" + (all().isEmpty() ? "" : "; choose from ")
                                + all().stream().map(Lab::id).collect(Collectors.joining(", ")))));
    }

    /**
     * Members of one lab over those of another, in the same processes.
     *
     * @throws UsageError if they do not go together
     */
    public static SimulatedLab<?> of(Lab below, Lab above) {
        Class<?> type = above.over().get(below.id());
        if (type == null) {
            throw new UsageError("--stack: " + above + " does not go over " + below + "; choose from "
                    + all().stream()
                            .flatMap(lab -> lab.over().keySet().stream().map(other -> other + "+" + lab))
                            .collect(Collectors.joining(", ")));
        }
        return make(type);
    }

    private static SimulatedLab<?> make(Class<?> type) {
        try {
            return (SimulatedLab<?>) type.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new GraderFault("a lab.yaml names a simulation that cannot be made: " + type, e);
        }
    }
}
