package gossipkit.exercise.@lab@;

import gossipkit.@lab@.@Lab@;

/** Your class. The instructions are in {@code exercise/@lab@/README.md}. */
public final class @Class@ implements @Lab@ {

    /** @param id the name of this member */
    public @Class@(String id) {
        // You may need the id, or not.
    }

    /** Tasks 1 and 2, highest and news: rules H1 and N1. */
    @Override
    public boolean hear(long level) {
        // TODO 1: remember what highest() has to know.
        // TODO 2: return whether this is news.
        throw new UnsupportedOperationException("TODO 1: hear");
    }

    /** Task 1, highest: rule H1. */
    @Override
    public long highest() {
        // TODO 1: the highest level so far.
        throw new UnsupportedOperationException("TODO 1: highest");
    }
}
