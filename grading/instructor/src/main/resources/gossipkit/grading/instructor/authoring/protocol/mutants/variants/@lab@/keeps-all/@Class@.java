package gossipkit.exercise.@lab@;

import gossipkit.@lab@.@Lab@;
import gossipkit.@lab@.Action;
import gossipkit.@lab@.Group;
import gossipkit.@lab@.Level;
import gossipkit.net.Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Keeps all levels, looks through them when it is asked, and sends in reverse order. */
public final class @Class@ implements @Lab@ {

    private final List<Long> levels = new ArrayList<>(List.of(0L));
    private final List<Address> others;

    public @Class@(Address self, Group group) {
        others = new ArrayList<>(group.members());
        others.remove(self);
        Collections.reverse(others);
    }

    @Override
    public List<Action> read(long level) {
        return hear(level, others);
    }

    @Override
    public List<Action> handleMessage(Address from, Level message) {
        List<Address> receivers = new ArrayList<>(others);
        receivers.remove(from);
        return hear(message.centimetres(), receivers);
    }

    private List<Action> hear(long level, List<Address> receivers) {
        long before = highest();
        levels.add(level);
        return receivers.stream()
                .filter(receiver -> highest() != before)
                .<Action>map(receiver -> new Action.Send(receiver, new Level(level)))
                .toList();
    }

    @Override
    public long highest() {
        return Collections.max(levels);
    }
}
