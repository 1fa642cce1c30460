package gossipkit.tests.rumour.simulation;

import gossipkit.rumour.RumourAction.Deliver;
import gossipkit.rumour.Rumours;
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
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Who has heard one rumour, from whom, and who still tells it. */
final class RumourWatcher extends MembersWatcher<Rumours> {

    /** The looks of members, by their places in the picture. */
    static final int TELLS = 1;

    private static final int KNOWS = 2;
    private static final int HEARD_FROM = 1;
    private static final int NOBODY = -1;

    private final String rumour;
    private final Board board;
    /** Whom each heard it from. */
    private final int[] tellers;
    /** Who sent each message that is under way. */
    private final Map<Long, String> senders = new HashMap<>();

    private int teller = NOBODY;

    RumourWatcher(String rumour, Members members, int size, Board board) {
        super(members);
        this.rumour = rumour;
        this.board = board;
        tellers = new int[size];
        Arrays.fill(tellers, NOBODY);
    }

    @Override
    public void accept(TraceEvent event) {
        members.see(event);
        switch (event) {
            case Sent sent -> senders.put(sent.number(), sent.from());
            case Lost lost -> senders.remove(lost.number());
            case Arrived arrived -> teller = members.numberOf(senders.remove(arrived.number()));
            case Called _ -> teller = NOBODY;
            case Noted noted
            when noted.isRestart() ->
                hear(event.atMillis(), members.numberOf(noted.member().orElseThrow()), NOBODY);
            case Told told
            when told.action() instanceof Deliver deliver
                    && deliver.rumour().id().equals(rumour) -> {
                newsMillis = newsMillis.isEmpty() ? OptionalLong.of(event.atMillis()) : newsMillis;
                hear(event.atMillis(), members.numberOf(told.member()), teller);
            }
            case Noted _, Told _, Crashed _ -> {}
        }
    }

    private void hear(long atMillis, int member, int from) {
        if (tellers[member] != NOBODY) {
            board.link(atMillis, member, tellers[member], 0);
        }
        tellers[member] = from;
        if (from != NOBODY) {
            board.link(atMillis, member, from, HEARD_FROM);
        }
    }

    @Override
    public boolean looksInside() {
        return true;
    }

    @Override
    public void called(Step<Rumours> step) {
        Rumours member = step.protocol();
        int look = member.hot().contains(rumour) ? TELLS : member.held().contains(rumour) ? KNOWS : 0;
        members.become(step.atMillis(), members.numberOf(step.member()), look);
    }
}
