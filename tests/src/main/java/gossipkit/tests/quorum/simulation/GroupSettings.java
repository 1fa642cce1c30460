package gossipkit.tests.quorum.simulation;

/**
 * The options of {@code kit simulate} for the lab "quorum".
 *
 * @param faults the number f of faulty members that the group tolerates, or {@link #AS_MANY_AS_LIARS}
 * @param liars how many members lie, beginning with node1. They may be more than f
 */
public record GroupSettings(int faults, int liars) {

    /** Stands for as many faults as there are liars, but at least 1, and at most what the group can tolerate. */
    static final int AS_MANY_AS_LIARS = -1;

    /** A broadcast takes n + 2n² messages, and a member checks a signature for each. */
    private static final int MEMBERS_MAX = 200;

    /** @throws IllegalArgumentException if a group of that size cannot have these settings */
    GroupSettings fittedTo(int members) {
        int tolerated = (members - 1) / 3;
        if (members > MEMBERS_MAX) {
            throw new IllegalArgumentException("nodes: " + members + " members are too many for this lab: at most "
                    + MEMBERS_MAX + ", because each sends to all");
        } else if (liars >= members) {
            throw new IllegalArgumentException("liars: " + liars + " of " + members
                    + " members leave no honest one; choose at most " + (members - 1) + ", or more nodes");
        } else if (faults > tolerated) {
            throw new IllegalArgumentException("faults: " + faults + " needs at least " + (3L * faults + 1)
                    + " members, and there are " + members + "; choose at most " + tolerated + ", or more nodes");
        }
        return faults == AS_MANY_AS_LIARS ? new GroupSettings(Math.min(Math.max(1, liars), tolerated), liars) : this;
    }
}
