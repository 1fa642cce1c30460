package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.HeldObjects;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.model.Clause;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Checks in a SWIM history the query methods (rule V1), null arguments (R1), and the news queue's memory (G2). */
final class QueryJudge {

    /** The calls that can get null. Replay tokens of earlier releases hold the ordinals. */
    enum NullCall {
        SENDER,
        MESSAGE,
        ONE_SEED,
        IS_ALIVE,
        METADATA,
        TIMER,
        KEY,
        VALUE,
        SEEDS
    }

    /** The calls with null whose methods belong to the first three tasks. */
    static final List<NullCall> EARLY_NULLS = List.of(
            NullCall.SEEDS, NullCall.SENDER, NullCall.MESSAGE, NullCall.ONE_SEED, NullCall.IS_ALIVE, NullCall.METADATA);

    private final WatchedMember watched;
    private final SoloMember member;
    private final Referee referee;

    QueryJudge(WatchedMember watched, Referee referee) {
        this.watched = watched;
        this.member = watched.member();
        this.referee = referee;
    }

    /** The queries must agree with {@code allMembers()}, which the model has judged. */
    void ask(Peer about) {
        List<Member> all = member.allMembers();
        List<Member> alive = all.stream()
                .filter(one -> one.state() == MemberState.ALIVE)
                .sorted(Comparator.comparing(Member::id))
                .toList();
        Optional<Member> held =
                all.stream().filter(one -> one.id().equals(about.id())).findFirst();
        compare("aliveMembers()", alive, MembershipProtocol::aliveMembers);
        compare("clusterSize()", alive.size(), MembershipProtocol::clusterSize);
        compare(
                "isAlive(" + about + ")",
                held.filter(alive::contains).isPresent(),
                protocol -> protocol.isAlive(about.id()));
        compare("metadata(" + about + ")", held.map(Member::metadata), protocol -> protocol.metadata(about.id()));
        watched.demandUnchanged(Clause.V1_QUERIES_CHANGE_NOTHING.since("a query changes nothing"));
    }

    private void compare(String query, Object expected, Function<MembershipProtocol, Object> call) {
        Object found = member.ask(query, call);
        if (!expected.equals(found)) {
            Clause clause = query.startsWith("metadata") ? Clause.V1_METADATA : Clause.V1_ALIVE_MEMBERS;
            referee.note(
                    clause.task(),
                    new RuleBroken(
                            clause.id(),
                            query + " to return " + Wording.against(expected, found),
                            Wording.against(found, expected)));
        }
    }

    /** G2: claims that replace each other must add fewer objects to the member than there are claims. */
    void demandNoGrowth(int claims, Runnable renewals) {
        OptionalLong before = member.heldObjects();
        renewals.run();
        Clause clause = Clause.G2_OLDER_CLAIM_IS_REMOVED;
        try {
            HeldObjects.demandBounded(
                    clause.id(),
                    member.self().toString(),
                    before,
                    member.heldObjects(),
                    claims,
                    claims + " newer claims about one member");
        } catch (RuleBroken broken) {
            referee.note(clause.task(), broken);
        }
    }

    /** @param message the message for {@link NullCall#SENDER}, which passes null as its sender */
    void passNull(NullCall choice, GossipMessage message) {
        Address address = Peer.number(2).address();
        Clause later = Clause.R1_NULL_IS_REFUSED_LATER;
        switch (choice) {
            case SENDER ->
                demandNpe(
                        "handleMessage(null, " + Wording.of(message) + ")",
                        Clause.R1_NULL_IS_REFUSED,
                        protocol -> protocol.handleMessage(null, message));
            case MESSAGE ->
                demandNpe(
                        "handleMessage(node2, null)",
                        Clause.R1_NULL_IS_REFUSED,
                        protocol -> protocol.handleMessage(address, null));
            case ONE_SEED ->
                demandNpe(
                        "bootstrap([node2, null])",
                        Clause.R1_NULL_IS_REFUSED,
                        protocol -> protocol.bootstrap(Arrays.asList(address, null)));
            case IS_ALIVE -> demandNpe("isAlive(null)", Clause.R1_NULL_IS_REFUSED, protocol -> protocol.isAlive(null));
            case METADATA ->
                demandNpe("metadata(null)", Clause.R1_NULL_IS_REFUSED, protocol -> protocol.metadata(null));
            case TIMER -> demandNpe("handleTimer(null)", later, protocol -> protocol.handleTimer(null));
            case KEY -> demandNpe("updateMetadata(null, a)", later, protocol -> protocol.updateMetadata(null, "a"));
            case VALUE ->
                demandNpe("updateMetadata(role, null)", later, protocol -> protocol.updateMetadata("role", null));
            case SEEDS -> demandNpe("bootstrap(null)", Clause.R1_NULL_IS_REFUSED, protocol -> protocol.bootstrap(null));
        }
    }

    private void demandNpe(String text, Clause clause, Consumer<MembershipProtocol> call) {
        int task = clause == Clause.R1_NULL_IS_REFUSED ? Histories.CRASHES : clause.task();
        if (!watched.callOfTask(task, () -> member.refuses(text, call))) {
            clause.stop(referee, text + " to throw a NullPointerException", "no exception");
        }
        Clause unchanged = clause == Clause.R1_NULL_IS_REFUSED
                ? Clause.R1_NULL_CHANGES_NOTHING
                : Clause.R1_NULL_CHANGES_NOTHING_LATER;
        watched.demandUnchanged(unchanged.since(text + " has to change nothing"));
    }
}
