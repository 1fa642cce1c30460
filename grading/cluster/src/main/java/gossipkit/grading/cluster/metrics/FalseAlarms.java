package gossipkit.grading.cluster.metrics;

import gossipkit.swim.MemberState;
import gossipkit.tests.protocol.Nodes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Members that ran, and were suspected or declared dead. Raised by one's own probe or timer, or adopted from another;
 * those raised while the network was split are counted apart, too.
 */
public final class FalseAlarms {

    /**
     * A member has begun to suspect a running one, or declared it dead, by its own probe or timer.
     *
     * @param first whether no other member believed the same at that time
     */
    public record Raised(long atMillis, String who, String about, MemberState state, boolean first) {

        /** Several timers often end one suspicion, but its victim dies only once. */
        public boolean isNewDeath() {
            return first && state == MemberState.DEAD;
        }

        public String text() {
            return who + (state == MemberState.SUSPECT ? " suspects " + about : " declares " + about + " dead");
        }
    }

    private final List<Raised> raised = new ArrayList<>();
    private final long[] raisedWhileSplit = new long[MemberState.values().length];
    private final long[] adopted = new long[MemberState.values().length];

    void add(long atMillis, FailureAlarm alarm, boolean first, boolean split) {
        if (alarm.adopted()) {
            adopted[alarm.state().ordinal()]++;
        } else {
            raised.add(new Raised(
                    atMillis, Nodes.name(alarm.who() + 1), Nodes.name(alarm.about() + 1), alarm.state(), first));
            raisedWhileSplit[alarm.state().ordinal()] += split ? 1 : 0;
        }
    }

    /** In the order of time. */
    public List<Raised> raised() {
        return Collections.unmodifiableList(raised);
    }

    /** How often a member came to that by itself. */
    public long raised(MemberState state) {
        return raised.stream().filter(alarm -> alarm.state() == state).count();
    }

    /** How many of those came while the network was split. */
    public long raisedWhileSplit(MemberState state) {
        return raisedWhileSplit[state.ordinal()];
    }

    /** How often a member believed another that said so. */
    public long adopted(MemberState state) {
        return adopted[state.ordinal()];
    }
}
