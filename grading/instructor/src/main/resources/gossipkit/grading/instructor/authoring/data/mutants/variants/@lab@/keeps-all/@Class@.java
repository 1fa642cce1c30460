package gossipkit.exercise.@lab@;

import gossipkit.@lab@.@Lab@;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Keeps all levels, and looks through them when it is asked. */
public final class @Class@ implements @Lab@ {

    private final List<Long> levels = new ArrayList<>();

    /** @param id the name of this member */
    public @Class@(String id) {
        levels.add(0L);
    }

    @Override
    public boolean hear(long level) {
        long before = highest();
        levels.add(level);
        return highest() != before;
    }

    @Override
    public long highest() {
        return Collections.max(levels);
    }
}
