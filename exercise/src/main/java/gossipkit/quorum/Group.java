package gossipkit.quorum;

import gossipkit.net.Address;
import java.util.HashSet;
import java.util.List;

/**
 * Who takes part, and the limits. It is the same for all members, and never changes.
 *
 * @param name tells this group's certificates from those of other groups; not blank
 * @param members n different addresses; copied, unmodifiable
 * @param faults f: how many members may lie or stop. Too high: more members have to answer before anything is
 *     delivered. Too low: one extra liar can split the group.
 * @param maxBroadcasts how many broadcasts each member may make. Too high: liars can fill the memory of the others.
 *     Too low: the host soon has to form a new group.
 * @param maxPayload the size of the largest payload, in bytes
 */
public record Group(String name, List<Address> members, int faults, int maxBroadcasts, int maxPayload) {

    /**
     * @throws NullPointerException if anything is null
     * @throws IllegalArgumentException if the name is blank, a member is listed twice, f is negative, n is not more
     *     than 3f, or a limit is below 1
     */
    public Group {
        members = List.copyOf(members);
        if (name.isBlank()) {
            throw new IllegalArgumentException("the name of a group must not be blank");
        }
        if (new HashSet<>(members).size() < members.size()) {
            throw new IllegalArgumentException("a member is listed twice: " + members);
        }
        if (faults < 0) {
            throw new IllegalArgumentException("faults must not be negative: " + faults);
        }
        if (members.size() <= 3L * faults) {
            throw new IllegalArgumentException("faults " + faults + " needs at least " + (3L * faults + 1)
                    + " members, and there are " + members.size());
        }
        requirePositive("maxBroadcasts", maxBroadcasts);
        requirePositive("maxPayload", maxPayload);
    }

    private static void requirePositive(String field, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(field + " must be positive: " + value);
        }
    }
}
