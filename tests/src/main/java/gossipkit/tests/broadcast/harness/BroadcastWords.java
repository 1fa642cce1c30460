package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.sim.Cluster;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Names;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How a run is told: members by their names, and messages as m1, m2, … in the order in which they appear. */
public final class BroadcastWords implements TracedRun.Words {

    private static final Pattern LINK = Pattern.compile("peerUp\\(node(\\d+)\\)");

    private final Trace trace;
    private final Map<Address, String> members = new HashMap<>();
    private final Map<MessageId, String> names = new HashMap<>();
    private final Map<MessageId, Bytes> payloads = new HashMap<>();

    /** The words for single messages, of no run in particular. */
    public BroadcastWords() {
        trace = new Trace("no run");
    }

    /** The words for the run of that cluster. */
    public BroadcastWords(Cluster<?> cluster) {
        trace = cluster.trace();
        for (int node = 1; node <= cluster.size(); node++) {
            members.put(cluster.address(node), cluster.name(node));
        }
    }

    /** That run, told in these words. */
    public TracedRun run() {
        return new TracedRun(trace, this);
    }

    /** {@code node2..node4}, or {@code none}. */
    public String of(Collection<Address> addresses) {
        return addresses.isEmpty()
                ? "none"
                : Names.of(addresses.stream()
                        .map(address -> members.getOrDefault(address, String.valueOf(address)))
                        .toList());
    }

    /** {@code Gossip m1 to node3, node4; m1 delivered}, or {@code nothing}. */
    public String of(Actions actions) {
        meetMessages();
        Map<String, List<Address>> receivers = new TreeMap<>();
        for (Send send : actions.sent(BroadcastMessage.class)) {
            receivers
                    .computeIfAbsent(of(send.message()), message -> new ArrayList<>())
                    .add(send.to());
        }
        List<String> parts = new ArrayList<>();
        receivers.forEach((message, to) -> parts.add(message + " to " + of(to)));
        actions.delivered().forEach(told -> parts.add(of(told.id()) + " " + delivered(told)));
        return parts.isEmpty() ? "nothing" : String.join("; ", parts);
    }

    /** {@code m1}. */
    public String of(MessageId id) {
        return names.computeIfAbsent(id, first -> "m" + (names.size() + 1));
    }

    /** {@code m1 (10.0.0.1:7946#7)}, where the id itself matters. */
    public String withId(MessageId id) {
        return of(id) + " (" + id + ")";
    }

    /** Names all messages of the run, in its order. */
    private void meetMessages() {
        for (TraceEvent event : trace.events()) {
            switch (event) {
                case TraceEvent.Sent sent -> of((BroadcastMessage) sent.message());
                case TraceEvent.Told told -> told(told);
                case TraceEvent.Called _,
                        TraceEvent.Arrived _,
                        TraceEvent.Lost _,
                        TraceEvent.Crashed _,
                        TraceEvent.Noted _ -> {}
            }
        }
    }

    private String of(BroadcastMessage message) {
        return switch (message) {
            case Gossip gossip -> "Gossip " + of(gossip.id()) + unlessUsual(gossip.id(), gossip.payload());
            case IHave announcement ->
                "IHave " + announcement.ids().stream().map(this::of).collect(Collectors.joining(" "));
            case Graft request -> "Graft " + of(request.id());
            case Prune _ -> "Prune";
        };
    }

    private String delivered(Deliver told) {
        return "delivered" + unlessUsual(told.id(), told.payload());
    }

    /** A payload is worth a word only if the message had another one before. */
    private String unlessUsual(MessageId id, Bytes payload) {
        Bytes usual = payloads.computeIfAbsent(id, first -> payload);
        return payload.equals(usual) ? "" : " saying " + quoted(payload) + ", not " + quoted(usual);
    }

    private static String quoted(Bytes payload) {
        return "'" + payload + "'";
    }

    @Override
    public Message message(Object sent, String sender) {
        String text = of((BroadcastMessage) sent);
        return new Message(text, text, List.of(), List.of(), true, false);
    }

    @Override
    public Optional<Event> told(TraceEvent.Told told) {
        Deliver delivery = (Deliver) told.action();
        return Optional.of(new Event.Changed(told.atMillis(), told.member(), of(delivery.id()), delivered(delivery)));
    }

    /** The links with which a run begins. */
    @Override
    public Story.Prelude prelude(List<TraceEvent> events) {
        Set<String> links = new TreeSet<>(Names.BY_NAME);
        int length = 0;
        for (TraceEvent event : events) {
            Optional<String> link = link(event);
            if (link.isEmpty()) {
                break;
            }
            links.add(link.get());
            length++;
        }
        return new Story.Prelude(length, "these are linked: " + String.join(", ", links));
    }

    private static Optional<String> link(TraceEvent event) {
        if (event instanceof TraceEvent.Called called) {
            Matcher up = LINK.matcher(called.call());
            if (up.matches()) {
                int one = Integer.parseInt(called.member().substring("node".length()));
                int other = Integer.parseInt(up.group(1));
                return Optional.of(Math.min(one, other) + "-" + Math.max(one, other));
            }
        }
        return Optional.empty();
    }
}
