package gossipkit.tests.quorum.simulation;

import gossipkit.net.Bytes;
import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumMessage;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.quorum.model.QuorumWords;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Members;
import gossipkit.tests.simulation.MembersWatcher;
import gossipkit.tests.simulation.Picture.Colour;
import gossipkit.tests.simulation.Picture.Drawn;
import gossipkit.tests.simulation.Picture.LinkLook;
import gossipkit.tests.simulation.Picture.MemberLook;
import gossipkit.tests.simulation.Picture.Sign;
import gossipkit.tests.simulation.Tally;
import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Turns the trace of a {@link QuorumSimulation} into its animation: each member's proposal, votes and delivery. */
final class VoteWatcher extends MembersWatcher<Quorum> {

    static final Colour X = Colour.RUNNING;
    static final Colour Y = Colour.SYNC;

    /** How members are drawn. In all three lists, the entry for payload y directly follows the entry for x. */
    static final List<MemberLook> LOOKS = List.of(
            new MemberLook("waits for votes", Sign.RING, Colour.LEFT, true, false),
            new MemberLook("lies", Sign.BAR, Colour.DEAD, false, false),
            new MemberLook("is ready for x", Sign.QUESTION, X, true, false),
            new MemberLook("is ready for y", Sign.QUESTION, Y, true, false),
            new MemberLook("has delivered x", Sign.DISC, X, true, true),
            new MemberLook("has delivered y", Sign.DISC, Y, true, true),
            Members.PAUSED,
            Members.CRASHED);

    static final List<LinkLook> LINKS = List.of(
            new LinkLook("", "", Sign.RING, Colour.LEFT, Drawn.LINE),
            new LinkLook("proposed x to", "has proposed x to", Sign.DISC, X, Drawn.LINE),
            new LinkLook("proposed y to", "has proposed y to", Sign.DISC, Y, Drawn.LINE));

    static final List<Tally> TALLIES = List.of(
            new Tally("Echo x", X, 0),
            new Tally("Echo y", Y, 0),
            new Tally("Ready x", X, 1),
            new Tally("Ready y", Y, 1));

    // Indexes into LOOKS, and one into LINKS.
    static final int DELIVERED_X = 4;

    private static final int LIES = 1;
    private static final int READY_FOR_X = 2;
    private static final int PROPOSED_X = 1;

    private record Vote(String voter, Kind kind) {}

    private final List<String> names;
    private final Board board;
    private final Map<Long, TraceEvent.Sent> inTransit = new HashMap<>();
    /** For each member, the votes (Echoes and Readies) that it has received, each with its index in TALLIES. */
    private final Map<String, Map<Vote, Integer>> votes = new HashMap<>();

    private final Map<String, Bytes> delivered = new HashMap<>();
    private final Set<String> liars = new HashSet<>();
    private final Set<String> crashed = new HashSet<>();

    VoteWatcher(List<String> names, Board board) {
        super(new Members(LOOKS, names, board));
        this.names = names;
        this.board = board;
        newsMillis = OptionalLong.of(EquivocationScript.START.toMillis());
    }

    @Override
    public void accept(TraceEvent event) {
        members.see(event);
        switch (event) {
            case TraceEvent.Sent sent -> {
                inTransit.put(sent.number(), sent);
                sends(sent.atMillis(), sent.from(), (QuorumMessage) sent.message());
            }
            case TraceEvent.Arrived arrived -> arrives(arrived.atMillis(), inTransit.remove(arrived.number()));
            case TraceEvent.Lost lost -> inTransit.remove(lost.number());
            case TraceEvent.Told told
            when told.action() instanceof Deliver deliver -> {
                delivered.put(told.member(), deliver.payload());
                become(told.atMillis(), told.member(), DELIVERED_X + payloadIndex(deliver.payload()));
            }
            case TraceEvent.Called called
            when called.call().equals(EquivocationScript.BECOMES_A_LIAR) -> {
                liars.add(called.member());
                become(called.atMillis(), called.member(), LIES);
            }
            case TraceEvent.Crashed crash -> crashed.add(crash.member());
            case TraceEvent.Noted noted
            when noted.isRestart() -> restarts(noted.atMillis(), noted.member().orElseThrow());
            case TraceEvent.Told _, TraceEvent.Called _, TraceEvent.Noted _ -> {}
        }
    }

    private void sends(long atMillis, String member, QuorumMessage message) {
        if (message.kind() == Kind.READY && !liars.contains(member) && !delivered.containsKey(member)) {
            become(atMillis, member, READY_FOR_X + payloadIndex(message.payload()));
        }
    }

    private void arrives(long atMillis, TraceEvent.Sent sent) {
        QuorumMessage message = (QuorumMessage) sent.message();
        String to = sent.to().orElseThrow();
        int payloadIndex = payloadIndex(message.payload());
        if (message.kind() == Kind.PROPOSE && !to.equals(sent.from())) {
            board.link(atMillis, members.numberOf(sent.from()), members.numberOf(to), PROPOSED_X + payloadIndex);
        } else if (message.kind() != Kind.PROPOSE && !liars.contains(to)) {
            int tally = (message.kind() == Kind.ECHO ? 0 : 2) + payloadIndex;
            Map<Vote, Integer> own = votes.computeIfAbsent(to, first -> new HashMap<>());
            if (own.putIfAbsent(new Vote(sent.from(), message.kind()), tally) == null) {
                board.tally(atMillis, members.numberOf(to), tally, Collections.frequency(own.values(), tally));
            }
        }
    }

    private void restarts(long atMillis, String member) {
        crashed.remove(member);
        votes.remove(member);
        delivered.remove(member);
        for (int tally = 0; tally < TALLIES.size(); tally++) {
            board.tally(atMillis, members.numberOf(member), tally, 0);
        }
    }

    private void become(long atMillis, String member, int look) {
        members.become(atMillis, members.numberOf(member), look);
    }

    private static int payloadIndex(Bytes payload) {
        return payload.equals(EquivocationScript.X) ? 0 : 1;
    }

    /** Counts the members that have delivered. If they have delivered different payloads, the larger side counts. */
    @Override
    public int informed() {
        return sides().values().stream().mapToInt(List::size).max().orElse(0);
    }

    /** The honest members that are running, by what they have delivered. */
    private Map<Bytes, List<String>> sides() {
        return names.stream()
                .filter(name -> delivered.containsKey(name) && !crashed.contains(name))
                .collect(Collectors.groupingBy(delivered::get, TreeMap::new, Collectors.toList()));
    }

    @Override
    public List<String> outcome() {
        Map<Bytes, List<String>> sides = sides();
        if (sides.isEmpty()) {
            return List.of("No running honest member has delivered.");
        }
        List<String> parts = new ArrayList<>();
        sides.forEach((payload, side) -> parts.add(Names.of(side) + " delivered " + QuorumWords.text(payload)));
        List<String> waiting = names.stream()
                .filter(name -> !delivered.containsKey(name) && !crashed.contains(name) && !liars.contains(name))
                .toList();
        if (!waiting.isEmpty()) {
            parts.add(Names.of(waiting) + " delivered nothing");
        }
        String verdict =
                sides.size() > 1 ? "The group has split" : waiting.isEmpty() ? "All agree" : "Some are left out";
        return List.of(verdict + ": " + String.join("; ", parts) + ".");
    }
}
