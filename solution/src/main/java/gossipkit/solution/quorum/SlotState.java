package gossipkit.solution.quorum;

/** The votes in one slot, and which of its three steps this member has taken there. */
final class SlotState {

    private final Votes echoes = new Votes();
    private final Votes readies = new Votes();
    private boolean echoed;
    private boolean ready;
    private boolean delivered;

    Votes echoes() {
        return echoes;
    }

    Votes readies() {
        return readies;
    }

    /** True the first time only (E2). */
    boolean takeEcho() {
        boolean first = !echoed;
        echoed = true;
        return first;
    }

    /** True the first time only (Q3). */
    boolean takeReady() {
        boolean first = !ready;
        ready = true;
        return first;
    }

    /** True the first time only (D2). */
    boolean takeDelivery() {
        boolean first = !delivered;
        delivered = true;
        return first;
    }
}
