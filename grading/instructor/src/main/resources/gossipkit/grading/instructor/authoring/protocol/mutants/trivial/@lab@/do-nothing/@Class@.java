package gossipkit.exercise.@lab@;

import gossipkit.@lab@.@Lab@;
import gossipkit.@lab@.Action;
import gossipkit.@lab@.Group;
import gossipkit.@lab@.Level;
import gossipkit.net.Address;
import java.util.List;

/** Does nothing. */
public final class @Class@ implements @Lab@ {

    public @Class@(Address self, Group group) {}

    @Override
    public List<Action> read(long level) {
        return List.of();
    }

    @Override
    public List<Action> handleMessage(Address from, Level message) {
        return List.of();
    }

    @Override
    public long highest() {
        return 0;
    }
}
