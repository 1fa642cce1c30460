package gossipkit.solution.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The Echoes of one slot, or its Readies (V1, V2). */
final class Votes {

    private final Set<Address> voters = new HashSet<>();
    private final Map<Bytes, Integer> counts = new HashMap<>();

    /** Counts a vote, and returns how many its payload has now. Returns 0 if that member has voted before. */
    int add(Address voter, Bytes payload) {
        if (!voters.add(voter)) {
            return 0;
        }
        return counts.merge(payload, 1, Integer::sum);
    }
}
