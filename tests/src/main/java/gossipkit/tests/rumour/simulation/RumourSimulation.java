package gossipkit.tests.rumour.simulation;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.sim.Cluster;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.tests.TracedRun;
import gossipkit.tests.rumour.harness.RumourAdapter;
import gossipkit.tests.rumour.harness.RumourWords;
import gossipkit.tests.rumour.harness.Values;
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
import java.util.Map;
import java.util.Optional;

/** One member has news, and tells it after a second. */
public final class RumourSimulation implements SimulatedLab<Rumours> {

    private static final Rumour NEWS = new Rumour("news", Values.FAR_FUTURE, "there is cake");

    private static final String ABOUT = "node1 has news after one second. A full circle knows it: green ones still tell"
            + " it, blue ones tell it only to those who ask. A line leads from each member to the one that it heard the"
            + " news from. Point at a member to see its own lines; click to keep it selected.";

    private static final String ABOUT_REPLAY = "A full circle has delivered every rumour that was published so far, and"
            + " a question mark some of them. A member that restarts begins with none.";

    private final boolean inStep;
    private final boolean replay;

    /** Each member ticks at times of its own. */
    public RumourSimulation() {
        this(false, false);
    }

    private RumourSimulation(boolean inStep, boolean replay) {
        this.inStep = inStep;
        this.replay = replay;
    }

    @Override
    public SimulatedLab<Rumours> inStep() {
        return new RumourSimulation(true, replay);
    }

    @Override
    public SimulatedLab<Rumours> forReplay() {
        return new RumourSimulation(inStep, true);
    }

    @Override
    public Record settings() {
        return RumourSettings.defaults();
    }

    @Override
    public Map<String, String> meanings() {
        return Map.of(
                "fanout", "How many peers are told in one tick (default 3).",
                "coolAfter", "How many peers have to say that they knew it, until a member stops telling (default 3).",
                "pullEvery",
                        "One tick in so many asks instead of telling: 1 only asks, 1000000 only tells (default 3).",
                "maxRumours", "Maximum number of rumours in a Push (default 10).");
    }

    @Override
    public Duration round(Record settings) {
        return RumourAdapter.TICK;
    }

    @Override
    public ProtocolAdapter<Rumours> adapter(Record settings, int members, Maker maker) {
        return RumourAdapter.of(
                (self, random, clock) -> maker.make(Rumours.class, settings, random, clock),
                (RumourSettings) settings,
                members,
                inStep);
    }

    @Override
    public Script script(Cluster<Rumours> cluster, Record settings) {
        return new Script() {
            @Override
            public void begin() {
                cluster.at(Duration.ofSeconds(1), () -> {
                    if (cluster.isRunning(1)) {
                        cluster.call(1, "publish(" + NEWS + ")", member -> member.publish(NEWS));
                    }
                });
            }

            @Override
            public void leave(int node) {
                cluster.crash(node);
            }
        };
    }

    @Override
    public Watcher<Rumours> watcher(List<String> members, Board board) {
        if (replay) {
            return new DeliveryWatcher(members, board);
        }
        return new RumourWatcher(NEWS.id(), new Members(picture().members(), members, board), members.size(), board);
    }

    @Override
    public Optional<String> mark(String call) {
        return Optional.of("publish").filter(call::startsWith);
    }

    @Override
    public TracedRun.Words words() {
        return new RumourWords();
    }

    @Override
    public Picture picture() {
        Picture live = new Picture(
                List.of(
                        new MemberLook("has not heard it", Sign.RING, Colour.LEFT, true, false),
                        new MemberLook("tells it", Sign.DISC, Colour.GOSSIP, true, true),
                        new MemberLook("knows it", Sign.DISC, Colour.RUNNING, true, true),
                        Members.PAUSED,
                        Members.CRASHED),
                List.of(
                        new LinkLook("", "", Sign.RING, Colour.LEFT, Drawn.LINE),
                        new LinkLook("heard it from", "hears it from", Sign.DISC, Colour.RUNNING, Drawn.LINE)),
                List.of(),
                "members that know",
                List.of(new Curve("still tell it", Colour.GOSSIP, Counted.MEMBERS, RumourWatcher.TELLS)),
                List.of(
                        new MessageLook(List.of("Push"), Colour.GOSSIP),
                        new MessageLook(List.of("Known"), Colour.SYNC),
                        new MessageLook(List.of("Pull"), Colour.HELP)),
                ABOUT);
        return replay ? live.ofTrace(DeliveryWatcher.LOOKS, ABOUT_REPLAY) : live;
    }
}
