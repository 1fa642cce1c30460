package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.process.ChildProcess;
import gossipkit.grading.remote.host.Limits;
import java.time.Duration;
import java.util.List;

/** Where processes for submissions come from. */
@FunctionalInterface
public interface Hosts {
    /**
     * One that has not seen any submission. It may still be starting.
     *
     * @throws gossipkit.grading.core.base.GraderFault if it cannot be started
     */
    ChildProcess next();

    /** Hosts with the optimising compiler, which pays only for long calls. These, if there are no such. */
    default Hosts optimising() {
        return this;
    }

    /** Each is started when it is needed, by the thread that needs it. */
    static Hosts startedBy(List<String> command) {
        return startedBy(command, Limits.COMPUTING_OF_CALL);
    }

    /** Processes in which one call may take that much CPU time. */
    static Hosts startedBy(List<String> command, Duration callLimit) {
        return () -> new ChildProcess(command, callLimit, Limits.COMPUTING_OF_TASK);
    }
}
