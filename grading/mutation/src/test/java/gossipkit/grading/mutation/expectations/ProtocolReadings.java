package gossipkit.grading.mutation.expectations;

import static gossipkit.grading.mutation.expectations.Reading.of;
import static gossipkit.grading.mutation.expectations.Reading.ofValue;
import static gossipkit.grading.mutation.expectations.Reading.sorted;

import gossipkit.broadcast.BroadcastAction;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import gossipkit.quorum.QuorumAction;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.repair.Replica;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.Rumours;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.story.Names;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the sentences of rumour, broadcast, quorum and repair claim. */
final class ProtocolReadings {

    static final List<Reading> RUMOUR = List.of(
            of(
                    "(no )?([\\w.]+) in (hot|held)\\(\\)",
                    (said, twin) -> rumours(twin, said.group(3)).contains(said.group(2)) == (said.group(1) == null)),
            ofValue("(hot|held)\\(\\).*: \\[([\\w., ]*)]$", (said, twin) -> sorted(rumours(twin, said.group(1)))),
            of(
                    "(no|no second|one|a) Deliver of ([\\w.]+)",
                    (said, twin) -> twin.actions(RumourAction.Deliver.class)
                                    .anyMatch(told -> told.rumour().id().equals(said.group(2)))
                            != said.group(1).startsWith("no")),
            of(
                    "(Push|Pull|Known)\\[([\\w., ]*)]",
                    (said, twin) -> sent(twin, said.group(1))
                            .map(ProtocolReadings::ids)
                            .map(Reading::sorted)
                            .anyMatch(said.group(2)::equals)),
            of(
                    "(no|a) Push of (\\w\\w+)",
                    (said, twin) ->
                            sent(twin, "Push").anyMatch(push -> ids(push).contains(said.group(2)))
                                    == said.group(1).equals("a")),
            ofValue(
                    "a Push to (\\d+) different",
                    (said, twin) -> sent(twin, "Push").count()),
            of(
                    "no (Push|Known)(,|$)",
                    (said, twin) -> sent(twin, said.group(1)).findAny().isEmpty()),
            of("no answer", (said, twin) -> isSilent(twin)));

    static final List<Reading> BROADCAST = List.of(
            ofValue(
                    "eager peers: (node[\\w., ]+|none)$",
                    (said, twin) -> names(twin.last(BroadcastProtocol.class).eagerPeers())),
            ofValue(
                    "lazy peers: (node[\\w., ]+|none)$",
                    (said, twin) -> names(twin.last(BroadcastProtocol.class).lazyPeers())),
            of(
                    "(Gossip|IHave|Graft|Prune)[ m\\d]* to (node\\d+)(?!.* are at )",
                    (said, twin) -> sendsWithTimers(twin)
                            .anyMatch(send -> isOfKind(send.message(), said.group(1))
                                    && Nodes.name(send.to()).equals(said.group(2)))),
            of(
                    ".*m\\d+ delivered$|(a|one) Deliver",
                    (said, twin) -> twin.actions(BroadcastAction.Deliver.class).count() == 1),
            of("nothing( from a timer between .*)?$|no Graft yet", (said, twin) -> isSilent(twin)));

    static final List<Reading> QUORUM = List.of(
            of(
                    "(Propose|Echo|Ready) (\\w in node\\d+#\\d+) to all",
                    (said, twin) -> votes(twin, said.group(1)).anyMatch(said.group(2)::equals)),
            of(
                    "no (Propose|Echo|Ready) after",
                    (said, twin) -> votes(twin, said.group(1)).findAny().isEmpty()),
            of(
                    "(no )?Deliver",
                    (said, twin) ->
                            twin.actions(QuorumAction.Deliver.class).count() == (said.group(1) == null ? 1 : 0)),
            of("nothing \\(", (said, twin) -> isSilent(twin)));

    static final List<Reading> REPAIR = List.of(
            ofValue(
                    "(?:entries\\(\\)[^:]*: \\{?|\\w holds )((?:\\w+=\\w+@\\d+(?:, )?)+)}?$",
                    (said, twin) -> text(twin.last(Replica.class).entries())),
            of(
                    "(?:after .*: )?Entries with ((?:\\w+=\\w+@\\d+(?:, )?)+)$",
                    (said, twin) -> sent(twin, "Entries")
                            .anyMatch(
                                    answer -> text(((Entries) answer).entries()).equals(said.group(1)))),
            of("(?:after .*: )?no answer to Entries", (said, twin) -> isSilent(twin)));

    private ProtocolReadings() {}

    private static boolean isSilent(ReferenceTwin twin) {
        return twin.lastActions(Outgoing.class).findAny().isEmpty();
    }

    private static Stream<Object> sent(ReferenceTwin twin, String kind) {
        return twin.actions(Outgoing.class).map(Outgoing::message).filter(message -> isOfKind(message, kind));
    }

    /** The run fires only the timers that the mutant has set. */
    private static Stream<Outgoing> sendsWithTimers(ReferenceTwin twin) {
        Stream<Outgoing> later = twin.lastActions(BroadcastAction.ScheduleTimer.class)
                .flatMap(timer -> twin.last(BroadcastProtocol.class).handleTimer(timer.name()).stream())
                .filter(Outgoing.class::isInstance)
                .map(Outgoing.class::cast);
        return Stream.concat(twin.actions(Outgoing.class), later);
    }

    private static boolean isOfKind(Object message, String kind) {
        return message.getClass().getSimpleName().equals(kind);
    }

    private static Set<String> rumours(ReferenceTwin twin, String view) {
        Rumours member = twin.last(Rumours.class);
        return view.equals("hot") ? member.hot() : member.held();
    }

    private static Collection<String> ids(Object message) {
        if (message instanceof Push push) {
            return push.rumours().stream().map(Rumour::id).toList();
        }
        return message instanceof Pull pull ? pull.held() : ((Known) message).ids();
    }

    private static String names(Set<Address> peers) {
        return peers.isEmpty()
                ? "none"
                : Names.of(peers.stream().map(Nodes::name).toList());
    }

    private static Stream<String> votes(ReferenceTwin twin, String kind) {
        return twin.actions(QuorumAction.Send.class)
                .map(QuorumAction.Send::message)
                .filter(message -> message.kind().name().equalsIgnoreCase(kind))
                .map(message -> new String(message.payload().toArray(), StandardCharsets.UTF_8) + " in "
                        + Nodes.name(message.slot().origin()) + "#"
                        + message.slot().number());
    }

    private static String text(Map<String, Entry> entries) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + "="
                        + entry.getValue().value().map(String::valueOf).orElse("deleted") + "@"
                        + entry.getValue().version())
                .collect(Collectors.joining(", "));
    }
}
