package gossipkit.tests.swim.simulation;

import gossipkit.sim.TraceEvent;
import gossipkit.tests.simulation.Watcher;

/**
 * Follows a run of a {@link PoolSimulation}. A process believes what its fast pool reports about its own site, and what
 * the summaries say about the others. The slow pool only decides whose summaries count.
 */
public record PoolWatcher(ClusterState state) implements Watcher<PoolMember> {

    @Override
    public void accept(TraceEvent event) {
        boolean believed = PoolChange.of(event).filter(PoolChange::fromSummary).isPresent();
        state.accept(believed ? PoolChange.unwrap(event) : event);
    }

    @Override
    public void passTo(long atMillis) {
        state.passTo(atMillis);
    }

    @Override
    public int up() {
        return state.up();
    }

    @Override
    public int informed() {
        return state.informed();
    }
}
