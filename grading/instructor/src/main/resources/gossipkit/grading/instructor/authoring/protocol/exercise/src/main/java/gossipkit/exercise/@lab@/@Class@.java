package gossipkit.exercise.@lab@;

import gossipkit.@lab@.@Lab@;
import gossipkit.@lab@.Action;
import gossipkit.@lab@.Group;
import gossipkit.@lab@.Level;
import gossipkit.net.Address;
import java.util.List;

/** Your class. The instructions are in {@code exercise/@lab@/README.md}. */
public final class @Class@ implements @Lab@ {

    private final Address self;
    private final Group group;

    /**
     * @param self where this member receives messages
     * @param group all members, this one included
     */
    public @Class@(Address self, Group group) {
        this.self = self;
        this.group = group;
    }

    /** Tasks 1 and 2, highest and news: rules H1 and N1. */
    @Override
    public List<Action> read(long level) {
        // TODO 1: remember what highest() has to know. Return an empty list for now.
        // TODO 2: if this is news, send it to the others.
        throw new UnsupportedOperationException("TODO 1: read");
    }

    /** Tasks 1 and 2, highest and news: rules H1 and N1. */
    @Override
    public List<Action> handleMessage(Address from, Level message) {
        // TODO 1: remember this level too.
        // TODO 2: if this is news, send it to the others, but not back.
        throw new UnsupportedOperationException("TODO 1: handleMessage");
    }

    /** Task 1, highest: rule H1. */
    @Override
    public long highest() {
        // TODO 1: the highest level so far.
        throw new UnsupportedOperationException("TODO 1: highest");
    }
}
