package gossipkit.grading.mutation.expectations;

import static gossipkit.grading.mutation.expectations.Reading.of;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.Member;
import gossipkit.swim.MemberUpdate;
import gossipkit.swim.MembershipProtocol;
import java.util.List;
import java.util.stream.Stream;

/** What the sentences of swim claim. */
final class SwimReadings {

    private static final String CLAIM = "(node\\d+ [A-Z]+@\\d+(?: \\{[\\w=, ]*})?)";
    private static final String KIND = "(PingReq|Ping|Ack|Gossip|SyncRequest|Sync)";

    static final List<Reading> ALL = List.of(
            of(
                    CLAIM + "( without metadata| at \\S+)* in allMembers",
                    (said, twin) -> view(twin).anyMatch(said.group(1)::equals)),
            of(
                    "no (node\\d+ )in allMembers",
                    (said, twin) -> view(twin).noneMatch(held -> held.startsWith(said.group(1)))),
            of(
                    "(node\\d+ (SUSPECT|DEAD))(,| at probeTimeout)",
                    (said, twin) -> view(twin).anyMatch(held -> held.startsWith(said.group(1)))),
            of(
                    "no other claim about .* in the view: " + CLAIM,
                    (said, twin) -> view(twin).anyMatch(said.group(1)::equals)),
            of(
                    "(?:Gossip with )?" + CLAIM + " (in (a|the) (message|Sync)|to [1-9])",
                    (said, twin) -> told(twin).anyMatch(said.group(1)::equals)),
            of("no " + CLAIM + " in this message", (said, twin) -> told(twin).noneMatch(said.group(1)::equals)),
            of(
                    "no (?:claim about )?(node\\d+)(, which| in the Sync)",
                    (said, twin) -> told(twin).noneMatch(claim -> claim.startsWith(said.group(1) + " "))),
            of("the number of PingReqs for \\S+ to be greater than 0", (said, twin) -> count(twin, "PingReq") > 0),
            of(
                    "the number of messages in a tick to be less than or equal to (\\d+)",
                    (said, twin) -> sent(twin).count() <= Long.parseLong(said.group(1))),
            of(
                    "(?:the number of updates in a message to be less than or equal to|at most maxPiggyback =) (\\d+)",
                    (said, twin) ->
                            sent(twin).allMatch(message -> message.updates().size() <= Long.parseLong(said.group(1)))),
            of("no message,", (said, twin) -> sent(twin).findAny().isEmpty()),
            of("no (?:forwarded )?" + KIND + "(,| from)", (said, twin) -> count(twin, said.group(1)) == 0),
            of("one " + KIND + " ", (said, twin) -> count(twin, said.group(1)) == 1),
            of(
                    "PingReqs for \\S+ at probeTimeout, to (\\d+) of",
                    (said, twin) -> count(twin, "PingReq") == Long.parseLong(said.group(1))),
            of(
                    "Ack (-?\\d+ of node\\d+)",
                    (said, twin) -> sent(twin)
                            .anyMatch(message -> message instanceof Ack ack
                                    && said.group(1).equals(ack.seq() + " of " + ack.from()))),
            of(
                    "a timer of (\\d+) ms",
                    (said, twin) -> twin.actions(ScheduleTimer.class)
                            .anyMatch(timer -> timer.delay().toMillis() == Long.parseLong(said.group(1)))),
            of(
                    "MembershipChange\\((node\\d+, \\w+, \\w+)\\)",
                    (said, twin) -> changes(twin).anyMatch(said.group(1)::equals)),
            of(
                    "no MembershipChange of (node\\d+) to (\\w+)",
                    (said, twin) ->
                            changes(twin).noneMatch(change -> change.matches(said.group(1) + ",.*" + said.group(2)))));

    private SwimReadings() {}

    private static Stream<String> view(ReferenceTwin twin) {
        return twin.last(MembershipProtocol.class).allMembers().stream()
                .map(Member::toUpdate)
                .map(SwimReadings::text);
    }

    private static Stream<GossipMessage> sent(ReferenceTwin twin) {
        return twin.lastActions(Send.class).map(Send::message);
    }

    private static long count(ReferenceTwin twin, String kind) {
        return sent(twin)
                .filter(message -> message.getClass().getSimpleName().equals(kind))
                .count();
    }

    private static Stream<String> told(ReferenceTwin twin) {
        return sent(twin).flatMap(message -> message.updates().stream()).map(SwimReadings::text);
    }

    private static Stream<String> changes(ReferenceTwin twin) {
        return twin.lastActions(MembershipChange.class)
                .map(change -> change.member() + ", "
                        + change.oldState().map(String::valueOf).orElse("empty") + ", " + change.newState());
    }

    private static String text(MemberUpdate claim) {
        return claim.id() + " " + claim.state() + "@" + claim.incarnation()
                + (claim.metadata().isEmpty() ? "" : " " + claim.metadata());
    }
}
