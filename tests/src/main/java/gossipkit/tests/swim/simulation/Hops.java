package gossipkit.tests.swim.simulation;

import gossipkit.swim.MemberState;
import java.util.HashMap;
import java.util.Map;

/**
 * Over how many members news came. Whoever finds something out has it at hop 0, as a member has what concerns itself;
 * whoever is told, one hop further than the teller.
 */
public final class Hops {

    /**
     * Over how many members news came, all told.
     *
     * @param told how often a member was told something new
     * @param sum all hops together, for the mean
     * @param max the longest way
     */
    public record Sum(long told, long sum, int max) {

        static final Sum NONE = new Sum(0, 0, 0);

        Sum plus(int hops) {
            return new Sum(told + 1, sum + hops, Math.max(max, hops));
        }

        /** How far news had come when it was new to somebody; 0 if nobody was told anything. */
        public double mean() {
            return told == 0 ? 0 : (double) sum / told;
        }
    }

    /** Who sent each message that is under way, by its number. */
    private final Map<Long, Integer> senders = new HashMap<>();

    private final byte[][][] hops;
    private int teller = ClusterState.NOBODY;
    private Sum sum = Sum.NONE;

    Hops(int members) {
        hops = new byte[MemberState.values().length][members][members];
    }

    /** Who told the member that speaks now; {@link ClusterState#NOBODY} if it has found out for itself. */
    public int teller() {
        return teller;
    }

    /** Of all that members were told. */
    public Sum sum() {
        return sum;
    }

    void send(long message, int sender) {
        senders.put(message, sender);
    }

    void lose(long message) {
        senders.remove(message);
    }

    /** What its receiver says next, it has from the sender. */
    void arrive(long message) {
        Integer sender = senders.remove(message);
        teller = sender == null ? ClusterState.NOBODY : sender;
    }

    /** What the called member says next, it has found out for itself. */
    void call() {
        teller = ClusterState.NOBODY;
    }

    /** A member says that the subject with that place is in that state. */
    void change(int who, int subject, MemberState now) {
        byte[][] ofState = hops[now.ordinal()];
        int distance = 0;
        if (teller != ClusterState.NOBODY) {
            distance = Math.min(Byte.MAX_VALUE, ofState[teller][subject] + 1);
            sum = sum.plus(distance);
        }
        ofState[who][subject] = (byte) distance;
    }
}
