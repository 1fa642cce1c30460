package gossipkit.tests.swim.simulation;

import gossipkit.sim.Cluster;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.sim.SwimAdapter;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.TracedRun;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Maker;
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
import gossipkit.tests.swim.harness.SwimWords;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** SWIM clusters: members join by the first one, and watch each other. */
public final class SwimSimulation implements SimulatedLab<MembershipProtocol> {

    private static final Pattern PROBE_INTERVAL = Pattern.compile("\\bprobeInterval (PT(?:[0-9.]+[HMS])+)");

    private static final String ABOUT = "The colour of a member shows whether it is really running. The arc around it"
            + " shows how many members suspect it or believe it dead. Point at a member to see what it believes about"
            + " the others; click to keep it selected. It is right to suspect a member that has crashed or left, or to"
            + " believe it dead. It is wrong to begin that while the member runs, even if it is paused or cut off: the"
            + " curves count such beliefs while they last, and the figures count how often they began. A belief that"
            + " lags behind a join, crash, leave or restart is out of date. All agree when each running member is ALIVE"
            + " to all, and no other is ALIVE or SUSPECT. In a message, ALIVE@0 means ALIVE with incarnation 0. The"
            + " page knows only the changes that members report. They do not report when they forget a dead member.";

    @Override
    public Record settings() {
        return GossipConfig.defaults();
    }

    @Override
    public Map<String, String> meanings() {
        return Map.of(
                "fanout", "How many members get Gossip in one tick (default 3).",
                "probeInterval", "Length of a protocol period, which is one round (default 1s).",
                "probeTimeout", "How long a Ping may stay unanswered (default half a period).",
                "indirectProbes", "How many relays are asked (default 3).",
                "suspicionMultiplier",
                        "How long suspects have to refute: probe timeouts times a factor for the size (default 5).",
                "maxPiggyback", "Maximum number of updates in a message (default 10).",
                "deadRetention", "How long the dead are remembered (default 60s).");
    }

    @Override
    public String text(Record settings) {
        return "fanout " + ((GossipConfig) settings).fanout();
    }

    /** Another period has another timeout, half as long. */
    @Override
    public Record with(Record settings, String part, Object value) {
        if (!part.equals("probeInterval")) {
            return SimulatedLab.super.with(settings, part, value);
        }
        return withRound((GossipConfig) settings, (Duration) value);
    }

    static GossipConfig withRound(GossipConfig config, Duration interval) {
        return config.withProbeTimeout(Duration.ofMillis(1))
                .withProbeInterval(interval)
                .withProbeTimeout(interval.dividedBy(2));
    }

    @Override
    public Duration round(Record settings) {
        return ((GossipConfig) settings).probeInterval();
    }

    @Override
    public Duration roundOf(String header) {
        Matcher told = PROBE_INTERVAL.matcher(header);
        return told.find() ? Duration.parse(told.group(1)) : round(settings());
    }

    @Override
    public ProtocolAdapter<MembershipProtocol> adapter(Record settings, int members, Maker maker) {
        return SwimAdapter.of(
                (id, address, config, random, clock) ->
                        maker.make(MembershipProtocol.class, id, address, config, random, clock),
                (GossipConfig) settings);
    }

    @Override
    public Script script(Cluster<MembershipProtocol> cluster, Record settings) {
        return new Joining<>(cluster, round(settings), member -> member, (member, actions) -> actions);
    }

    @Override
    public ClusterState watcher(List<String> members, Board board) {
        ClusterState state = new ClusterState(members, ProcessState.OUTSIDE);
        state.follow(new ClusterState.Follower() {
            @Override
            public void process(long atMillis, int member, ProcessState now) {
                board.member(atMillis, member, now.ordinal());
            }

            @Override
            public void belief(long atMillis, int who, int about, Belief now) {
                board.link(atMillis, who, about, now.ordinal());
            }
        });
        return state;
    }

    /** For tables, a process counts from its start, and not from its first message on. */
    @Override
    public ClusterState census(List<String> members) {
        return new ClusterState(members, ProcessState.RUNNING);
    }

    @Override
    public Optional<String> mark(String call) {
        if (call.startsWith("bootstrap(")) {
            return Optional.of("join");
        }
        return call.equals(Called.LEAVE)
                ? Optional.of("leave")
                : Optional.of(call).filter(text -> text.startsWith("updateMetadata("));
    }

    @Override
    public TracedRun.Words words() {
        return new SwimWords();
    }

    /** Members by {@link ProcessState}, links by {@link Belief}. */
    @Override
    public Picture picture() {
        return new Picture(
                List.of(
                        new MemberLook("not joined yet", Sign.RING, Colour.LEFT, false, false),
                        new MemberLook("running", Sign.DISC, Colour.RUNNING, true, false),
                        new MemberLook("paused", Sign.PAUSED, Colour.RUNNING, true, false),
                        new MemberLook("crashed", Sign.CROSS, Colour.DEAD, false, false),
                        new MemberLook("left", Sign.BAR, Colour.LEFT, false, false)),
                List.of(
                        new LinkLook("nothing heard", "has heard nothing of", Sign.RING, Colour.LEFT, Drawn.SIGN),
                        new LinkLook("ALIVE", "now believes ALIVE:", Sign.DISC, Colour.RUNNING, Drawn.SIGN),
                        new LinkLook("SUSPECT", "now believes SUSPECT:", Sign.QUESTION, Colour.SUSPECT, Drawn.ARC),
                        new LinkLook("DEAD", "now believes DEAD:", Sign.CROSS, Colour.DEAD, Drawn.ARC),
                        new LinkLook("LEFT", "now believes LEFT:", Sign.BAR, Colour.LEFT, Drawn.SIGN)),
                Stream.of(ProcessState.values())
                        .map(process ->
                                Stream.of(Belief.values()).map(process::judge).toList())
                        .toList(),
                "right beliefs",
                List.of(
                        new Curve("all suspicions", Colour.SUSPECT, Counted.LINKS, Belief.SUSPECT.ordinal()),
                        new Curve("false suspicions", Colour.SYNC, Counted.WRONG_LINKS, Belief.SUSPECT.ordinal()),
                        new Curve("false deaths", Colour.DEAD, Counted.WRONG_LINKS, Belief.DEAD.ordinal())),
                List.of(
                        new MessageLook(List.of("Ping", "Ack"), Colour.PROBE),
                        new MessageLook(List.of("PingReq"), Colour.HELP),
                        new MessageLook(List.of("Gossip"), Colour.GOSSIP),
                        new MessageLook(List.of("Sync", "SyncRequest"), Colour.SYNC)),
                ABOUT);
    }
}
