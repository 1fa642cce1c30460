package gossipkit.solution.@lab@;

import gossipkit.@lab@.@Lab@;
import gossipkit.@lab@.Action;
import gossipkit.@lab@.Group;
import gossipkit.@lab@.Level;
import gossipkit.net.Address;
import java.util.ArrayList;
import java.util.List;

/** Remembers the highest level, and passes on what is higher. */
public final class @Class@ implements @Lab@ {

    private final Address self;
    private final Group group;
    private long highest;

    /**
     * @param self where this member receives messages
     * @param group all members, this one included
     */
    public @Class@(Address self, Group group) {
        this.self = self;
        this.group = group;
    }

    @Override
    public List<Action> read(long level) {
        return handleMessage(self, new Level(level));
    }

    @Override
    public List<Action> handleMessage(Address from, Level message) {
        boolean isNews = message.centimetres() > highest;
        highest = Math.max(highest, message.centimetres());
        return isNews ? passOn(from, message) : List.of();
    }

    private List<Action> passOn(Address from, Level message) {
        List<Action> actions = new ArrayList<>();
        for (Address member : group.members()) {
            if (!member.equals(self) && !member.equals(from)) {
                actions.add(new Action.Send(member, message));
            }
        }
        return actions;
    }

    @Override
    public long highest() {
        return highest;
    }
}
