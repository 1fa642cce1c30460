package gossipkit.exercise.@lab@;

import gossipkit.@lab@.@Lab@;

/** Does nothing. */
public final class @Class@ implements @Lab@ {

    public @Class@(String id) {}

    @Override
    public boolean hear(long level) {
        return false;
    }

    @Override
    public long highest() {
        return 0;
    }
}
