package gossipkit.solution.@lab@;

import gossipkit.@lab@.@Lab@;

/** Remembers the highest level, and nothing else. */
public final class @Class@ implements @Lab@ {

    private long highest;

    /** @param id the name of this member; nothing depends on it */
    public @Class@(String id) {
        // All members are alike.
    }

    @Override
    public boolean hear(long level) {
        boolean isNews = level > highest;
        highest = Math.max(highest, level);
        return isNews;
    }

    @Override
    public long highest() {
        return highest;
    }
}
