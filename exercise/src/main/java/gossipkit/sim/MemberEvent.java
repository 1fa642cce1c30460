package gossipkit.sim;

import java.util.List;
import java.util.Optional;

/** Something for a member to handle, by one call of its protocol. */
abstract class MemberEvent extends Event {

    /** What has led to this timer or message. Null for other events, and where chains are not limited. */
    CausalChain chain;

    /** The process that handles it. */
    abstract Life life();

    /** The name of the method that is called. */
    abstract String method();

    /** The call as text. */
    String text() {
        return method() + "()";
    }

    /** Makes the call. */
    abstract List<?> call();

    /** The message, if the call is about one. */
    Optional<Object> message() {
        return Optional.empty();
    }

    /** How a trace tells that it was handled then. */
    TraceEvent handledAt(long atMillis) {
        return new TraceEvent.Called(atMillis, life().node().name(), text());
    }

    /** Tells the trace, if it is worth telling, that no process is there to handle it. */
    void recordMiss(Trace trace, long nowMillis) {}

    /** The call was made, and its actions carried out. */
    void handled(Timeline timeline) {}

    @Override
    void happen(Host host) {
        life().accept(this, host);
    }
}
