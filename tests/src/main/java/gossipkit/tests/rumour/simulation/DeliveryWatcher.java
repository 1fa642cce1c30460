package gossipkit.tests.rumour.simulation;

import gossipkit.rumour.RumourAction.Deliver;
import gossipkit.rumour.Rumours;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Members;
import gossipkit.tests.simulation.MembersWatcher;
import gossipkit.tests.simulation.Picture.Colour;
import gossipkit.tests.simulation.Picture.MemberLook;
import gossipkit.tests.simulation.Picture.Sign;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Shows in {@code kit simulate} which members have delivered none, some or all rumours. It reads only the trace. */
final class DeliveryWatcher extends MembersWatcher<Rumours> {

    /** How members are drawn. {@link #SOME} and {@link #ALL} are indexes into this list. */
    static final List<MemberLook> LOOKS = List.of(
            new MemberLook("has heard nothing", Sign.RING, Colour.LEFT, true, false),
            new MemberLook("has heard some", Sign.QUESTION, Colour.SUSPECT, true, false),
            new MemberLook("has heard all", Sign.DISC, Colour.RUNNING, true, true),
            Members.PAUSED,
            Members.CRASHED);

    private static final int SOME = 1;
    private static final int ALL = 2;

    private final Set<String> rumours = new HashSet<>();
    private final Map<String, Set<String>> heard = new LinkedHashMap<>();

    DeliveryWatcher(List<String> names, Board board) {
        super(new Members(LOOKS, names, board));
    }

    @Override
    public void accept(TraceEvent event) {
        members.see(event);
        switch (event) {
            case TraceEvent.Noted noted
            when noted.isRestart() -> heard.remove(noted.member().orElseThrow());
            case TraceEvent.Told told
            when told.action() instanceof Deliver deliver -> {
                heard.computeIfAbsent(told.member(), member -> new HashSet<>())
                        .add(deliver.rumour().id());
                if (rumours.add(deliver.rumour().id())) {
                    newsMillis = OptionalLong.of(told.atMillis());
                }
                heard.forEach((member, ids) ->
                        members.become(told.atMillis(), members.numberOf(member), ids.equals(rumours) ? ALL : SOME));
            }
            case TraceEvent.Called _,
                    TraceEvent.Sent _,
                    TraceEvent.Arrived _,
                    TraceEvent.Lost _,
                    TraceEvent.Told _,
                    TraceEvent.Crashed _,
                    TraceEvent.Noted _ -> {}
        }
    }
}
