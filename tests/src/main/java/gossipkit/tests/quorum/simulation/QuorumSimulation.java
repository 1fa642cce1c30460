package gossipkit.tests.quorum.simulation;

import gossipkit.quorum.Group;
import gossipkit.quorum.Quorum;
import gossipkit.sim.Cluster;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.sim.SimulationSettings;
import gossipkit.tests.TracedRun;
import gossipkit.tests.protocol.Roles;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.QuorumProtocol;
import gossipkit.tests.quorum.model.QuorumWords;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Maker;
import gossipkit.tests.simulation.Picture;
import gossipkit.tests.simulation.Picture.Counted;
import gossipkit.tests.simulation.Picture.Curve;
import gossipkit.tests.simulation.Picture.MessageLook;
import gossipkit.tests.simulation.Script;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.simulation.Tally;
import gossipkit.tests.simulation.Watcher;
import gossipkit.tests.story.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** {@code kit simulate quorum}: one broadcast in a small group. Honest members run the subject; the kit plays liars. */
public final class QuorumSimulation implements SimulatedLab<Quorum> {

    /** The smallest group in which 2f + 1 Echoes (first-round votes) are too few, where f is the tolerated faults. */
    private static final int MEMBERS = 5;

    /** Slow enough to watch, and so even that all Echoes arrive before the first Ready (second-round vote). */
    private static final Duration LATENCY_MIN = Duration.ofMillis(500);

    private static final Duration LATENCY_MAX = Duration.ofMillis(700);
    private static final Duration LENGTH = Duration.ofSeconds(6);

    private static final String ABOUT = "After one second, node1 proposes x. If it is a liar, it proposes y to half of"
            + " the others, and all liars vote for whatever a member was told. The arcs around a member show the votes"
            + " that it has received: Echoes inside, Readies outside. A full circle would be a vote from each member."
            + " Discs of two colours mean that the group has split.";

    @Override
    public Record settings() {
        return new GroupSettings(GroupSettings.AS_MANY_AS_LIARS, 0);
    }

    @Override
    public Map<String, String> meanings() {
        return Map.of(
                "liars", "How many members lie, beginning with node1 (default 0).",
                "faults", "The f of the group (default: the number of liars, at least 1, at most (nodes - 1) / 3).");
    }

    @Override
    public Record fitted(Record settings, int members) {
        return ((GroupSettings) settings).fittedTo(members);
    }

    @Override
    public Duration length(Duration usual) {
        return LENGTH;
    }

    @Override
    public SimulationSettings network(SimulationSettings usual) {
        return usual.withMembers(MEMBERS).withLatency(LATENCY_MIN, LATENCY_MAX);
    }

    @Override
    public Duration round(Record settings) {
        return Duration.ofMillis(500);
    }

    @Override
    public ProtocolAdapter<Quorum> adapter(Record settings, int members, Maker maker) {
        GroupSettings own = (GroupSettings) settings;
        Group group = new Size(members, own.faults()).usualGroup();
        return Roles.honest()
                .played(IntStream.rangeClosed(1, own.liars()).toArray())
                .applyTo(QuorumProtocol.of(group, EquivocationScript::certificateOf, maker));
    }

    @Override
    public Script script(Cluster<Quorum> cluster, Record settings) {
        return new EquivocationScript(cluster, ((GroupSettings) settings).liars());
    }

    @Override
    public Watcher<Quorum> watcher(List<String> members, Board board) {
        return new VoteWatcher(members, board);
    }

    @Override
    public Optional<String> mark(String call) {
        return Optional.of(call).filter(text -> !text.equals(EquivocationScript.BECOMES_A_LIAR));
    }

    /** Labels each message with its kind only. The senders' certificates are all valid, so a page leaves them out. */
    @Override
    public TracedRun.Words words() {
        return new TracedRun.Words() {
            @Override
            public String kind(Object message) {
                return new QuorumWords(EquivocationScript.GROUP).kind(message);
            }

            @Override
            public Message message(Object message, String sender) {
                return new Message(kind(message), kind(message), List.of(), List.of(), true, false);
            }
        };
    }

    @Override
    public List<Tally> tallies() {
        return VoteWatcher.TALLIES;
    }

    @Override
    public Picture picture() {
        return new Picture(
                VoteWatcher.LOOKS,
                VoteWatcher.LINKS,
                List.of(),
                "have delivered",
                List.of(
                        new Curve("delivered x", VoteWatcher.X, Counted.MEMBERS, VoteWatcher.DELIVERED_X),
                        new Curve("delivered y", VoteWatcher.Y, Counted.MEMBERS, VoteWatcher.DELIVERED_X + 1)),
                List.of(
                        new MessageLook(List.of("Propose x", "Echo x"), VoteWatcher.X),
                        new MessageLook(List.of("Ready x"), VoteWatcher.X),
                        new MessageLook(List.of("Propose y", "Echo y"), VoteWatcher.Y),
                        new MessageLook(List.of("Ready y"), VoteWatcher.Y)),
                ABOUT);
    }
}
