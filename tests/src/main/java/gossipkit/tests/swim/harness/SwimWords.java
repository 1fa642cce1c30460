package gossipkit.tests.swim.harness;

import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.TracedRun;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Message.Claim;
import gossipkit.tests.story.Story;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How the run of a SWIM cluster is told, or that of one member among played ones. */
public final class SwimWords implements TracedRun.Words {

    /** A run with that trace. */
    public static TracedRun run(Trace trace) {
        return new TracedRun(trace, new SwimWords());
    }

    @Override
    public Optional<Event> told(TraceEvent.Told told) {
        return Change.of(told).map(SwimWords::changed);
    }

    @Override
    public Stream<String> named(TraceEvent event) {
        return Stream.concat(
                TracedRun.Words.super.named(event),
                Change.of(event).stream().map(change -> change.about().value()));
    }

    private static Event changed(Change change) {
        String before = change.before().map(MemberState::toString).orElse("unknown");
        return new Event.Changed(
                change.atMillis(), change.member().value(), change.about().value(), before + " -> " + change.after());
    }

    @Override
    public Optional<String> entry(Object entry) {
        return Optional.of(entry)
                .filter(Member.class::isInstance)
                .map(Member.class::cast)
                .map(member -> claim(member.toUpdate()).words() + unusualAddress(member));
    }

    private static String unusualAddress(Member member) {
        return Nodes.name(member.address()).equals(member.id().value()) ? "" : " at " + member.address();
    }

    @Override
    public List<String> states() {
        return Stream.of(MemberState.values()).map(MemberState::name).toList();
    }

    @Override
    public Story.Prelude prelude(List<TraceEvent> events) {
        return Prelude.of(events);
    }

    @Override
    public Message message(Object sent, String sender) {
        GossipMessage message = (GossipMessage) sent;
        boolean probe = message instanceof Ping || message instanceof Ack;
        return new Message(
                message.getClass().getSimpleName(),
                label(message, sender),
                message.updates().stream().map(SwimWords::claim).toList(),
                about(message),
                !(message instanceof Gossip),
                probe && message.updates().isEmpty());
    }

    private static List<String> about(GossipMessage message) {
        return switch (message) {
            case PingReq request -> List.of(request.target().value());
            case Ack ack -> List.of(ack.from().value());
            case Ping _, Gossip _, SyncRequest _, Sync _ -> List.of();
        };
    }

    private static String label(GossipMessage message, String sender) {
        return switch (message) {
            case Ping ping -> "Ping " + ping.seq();
            case Ack ack -> "Ack " + ack.seq() + (ack.from().value().equals(sender) ? "" : " of " + ack.from());
            case PingReq request -> "PingReq " + request.seq() + " " + request.target();
            case Gossip _, SyncRequest _, Sync _ -> message.getClass().getSimpleName();
        };
    }

    private static Claim claim(MemberUpdate update) {
        String metadata = update.metadata().isEmpty() ? "" : " " + update.metadata();
        return new Claim(update.id().value(), update.state() + "@" + update.incarnation() + metadata, isAsBorn(update));
    }

    /** Whether it says what every member says of itself at birth. */
    static boolean isAsBorn(MemberUpdate claim) {
        return claim.state() == MemberState.ALIVE
                && claim.incarnation() == 0
                && claim.metadata().isEmpty();
    }
}
