package gossipkit.tests.broadcast.simulation;

import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.sim.Cluster;
import gossipkit.sim.Step;
import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Arrived;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.sim.TraceEvent.Crashed;
import gossipkit.sim.TraceEvent.Lost;
import gossipkit.sim.TraceEvent.Noted;
import gossipkit.sim.TraceEvent.Sent;
import gossipkit.sim.TraceEvent.Told;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Members;
import gossipkit.tests.simulation.MembersWatcher;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * Who has the last message, and over which links whole messages travel.
 *
 * @param <P> what runs in a process
 */
final class BroadcastWatcher<P> extends MembersWatcher<P> {

    /** The looks of links, by their places in the picture. */
    static final int EAGER = 1;

    private static final int LAZY = 2;
    private static final int HAS_IT = 1;

    private final Function<P, BroadcastProtocol> tree;
    private final Board board;
    private final Map<Address, Integer> numbers = new HashMap<>();
    private final int[][] links;
    private final Set<MessageId> said = new HashSet<>();
    private MessageId last;

    /** @param tree the member of this lab in a process */
    BroadcastWatcher(Function<P, BroadcastProtocol> tree, Members members, int size, Board board) {
        super(members);
        this.tree = tree;
        this.board = board;
        links = new int[size][size];
        for (int member = 0; member < size; member++) {
            numbers.put(Cluster.addressOf(member + 1), member);
        }
    }

    @Override
    public void accept(TraceEvent event) {
        members.see(event);
        switch (event) {
            case Crashed crashed -> show(event.atMillis(), members.numberOf(crashed.member()), new int[links.length]);
            case Told told
            when told.action() instanceof Deliver deliver -> {
                if (said.add(deliver.id())) {
                    last = deliver.id();
                    newsMillis = OptionalLong.of(event.atMillis());
                    members.beginAnew(event.atMillis());
                }
                if (deliver.id().equals(last)) {
                    members.become(event.atMillis(), members.numberOf(told.member()), HAS_IT);
                }
            }
            case Called _, Sent _, Arrived _, Lost _, Told _, Noted _ -> {}
        }
    }

    @Override
    public boolean looksInside() {
        return true;
    }

    @Override
    public void called(Step<P> step) {
        int[] now = new int[links.length];
        tree.apply(step.protocol()).eagerPeers().forEach(peer -> now[numbers.get(peer)] = EAGER);
        tree.apply(step.protocol()).lazyPeers().forEach(peer -> now[numbers.get(peer)] = LAZY);
        show(step.atMillis(), members.numberOf(step.member()), now);
    }

    private void show(long atMillis, int member, int[] now) {
        for (int other = 0; other < now.length; other++) {
            if (links[member][other] != now[other]) {
                board.link(atMillis, member, other, now[other]);
            }
        }
        links[member] = now;
    }
}
