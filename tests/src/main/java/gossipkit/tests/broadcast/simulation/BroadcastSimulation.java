package gossipkit.tests.broadcast.simulation;

import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.sim.Cluster;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.tests.TracedRun;
import gossipkit.tests.broadcast.harness.BroadcastAdapter;
import gossipkit.tests.broadcast.harness.BroadcastWords;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Maker;
import gossipkit.tests.simulation.Members;
import gossipkit.tests.simulation.Picture;
import gossipkit.tests.simulation.Picture.Colour;
import gossipkit.tests.simulation.Picture.Counted;
import gossipkit.tests.simulation.Picture.Curve;
import gossipkit.tests.simulation.Picture.Drawn;
import gossipkit.tests.simulation.Picture.LinkLook;
import gossipkit.tests.simulation.Picture.MemberLook;
import gossipkit.tests.simulation.Picture.MessageLook;
import gossipkit.tests.simulation.Picture.Sign;
import gossipkit.tests.simulation.Script;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.simulation.Watcher;
import java.time.Duration;
import java.util.List;

/** Members that are linked at random; one after the other says something to all. */
public final class BroadcastSimulation extends TreeSimulation<BroadcastProtocol> {

    private static final String ABOUT =
            "A member says something, and all others are to hear it: a full circle has the last message. Strong lines are links"
                    + " on which whole messages travel. The first message floods all of them; then those that brought it twice"
                    + " are cut, and a tree is left. When a member on it crashes, others ask for what they miss, and so mend the"
                    + " tree. Point at a member to see its own links; click to keep it selected.";

    private static final String ABOUT_REPLAY = "A full circle has delivered the newest message.";

    private final boolean replay;

    /** For runs that are watched while they happen. */
    public BroadcastSimulation() {
        this(false);
    }

    private BroadcastSimulation(boolean replay) {
        this.replay = replay;
    }

    @Override
    public SimulatedLab<BroadcastProtocol> forReplay() {
        return new BroadcastSimulation(true);
    }

    @Override
    public Duration round(Record settings) {
        return Duration.ofSeconds(1);
    }

    @Override
    public ProtocolAdapter<BroadcastProtocol> adapter(Record settings, int members, Maker maker) {
        return BroadcastAdapter.of(
                (self, random, clock) -> maker.make(BroadcastProtocol.class, self, settings, random),
                (BroadcastSettings) settings);
    }

    @Override
    public Script script(Cluster<BroadcastProtocol> cluster, Record settings) {
        return new Broadcasting(cluster);
    }

    @Override
    public Watcher<BroadcastProtocol> watcher(List<String> members, Board board) {
        return new BroadcastWatcher<>(
                member -> member, new Members(picture().members(), members, board), members.size(), board);
    }

    @Override
    public TracedRun.Words words() {
        return new BroadcastWords();
    }

    @Override
    public Picture picture() {
        Picture live = new Picture(
                List.of(
                        new MemberLook("lacks it", Sign.RING, Colour.LEFT, true, false),
                        new MemberLook("has it", Sign.DISC, Colour.RUNNING, true, true),
                        Members.PAUSED,
                        Members.CRASHED),
                List.of(
                        new LinkLook("no peer", "", Sign.RING, Colour.LEFT, Drawn.LINE),
                        new LinkLook(
                                "eager peer", "now sends whole messages to", Sign.DISC, Colour.RUNNING, Drawn.LINE),
                        new LinkLook("lazy peer", "now only announces to", Sign.RING, Colour.LEFT, Drawn.FAINT_LINE)),
                List.of(),
                "members with it",
                List.of(new Curve("eager links", Colour.RUNNING, Counted.LINKS, BroadcastWatcher.EAGER)),
                List.of(
                        new MessageLook(List.of("Gossip"), Colour.GOSSIP),
                        new MessageLook(List.of("IHave"), Colour.PROBE),
                        new MessageLook(List.of("Graft"), Colour.HELP),
                        new MessageLook(List.of("Prune"), Colour.SYNC)),
                ABOUT);
        return replay ? live.ofTrace(live.members(), ABOUT_REPLAY) : live;
    }
}
