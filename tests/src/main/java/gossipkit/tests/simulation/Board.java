package gossipkit.tests.simulation;

/** Where a {@link Watcher} writes what has changed. Members are numbers from 0, and looks those of the {@link Picture}. */
public interface Board {

    /** Forgets everything. */
    Board NONE = new Board() {
        @Override
        public void member(long atMillis, int member, int look) {}

        @Override
        public void link(long atMillis, int from, int to, int look) {}
    };

    /** A member is something else now. */
    void member(long atMillis, int member, int look);

    /** A member stands to another one in another way now. */
    void link(long atMillis, int from, int to, int look);

    /** One of a member's {@link SimulatedLab#tallies} has that count now. All counts begin at 0. */
    default void tally(long atMillis, int member, int tally, int count) {}
}
