package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.NODE2;
import static gossipkit.tests.swim.page.Steps.NODE3;
import static gossipkit.tests.swim.page.Steps.NODE4;
import static gossipkit.tests.swim.page.Steps.claimAbout;
import static gossipkit.tests.swim.page.Steps.hear;
import static gossipkit.tests.swim.page.Steps.member;
import static gossipkit.tests.swim.page.Steps.names;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Task 1 of the first page: the view, and how a member joins. */
@API(status = INTERNAL)
@Checks(value = "bootstrap", builtIn = true)
public class PageViewChecks {

    /** Above 127, two boxed numbers differ by {@code ==}. From 2^32 on, a cast to {@code int} loses the order. */
    private static final List<Long> INCARNATIONS = List.of(0L, 1L, 200L, 1L << 32);

    @Example
    @Check(rules = "V2")
    void youStartAliveAtZero() {
        SoloMember member = SoloMember.start();

        expect("the view of a new member", view(member)).isEqualTo(List.of(NODE1.alive(0)));
    }

    @Property(tries = 7)
    @Check(rules = "J1")
    void eachSeedGetsYourClaim(@ForAll @IntRange(min = 1, max = 7) int count) {
        SoloMember member = SoloMember.start();
        List<Peer> seeds = Peer.numbers(2, count + 1);

        Actions actions = member.bootstrap(seeds.stream().map(Peer::address).toList());

        expect("the receivers of a SyncRequest", actions.receivers(SyncRequest.class))
                .isEqualTo(names(seeds));
        for (SyncRequest request : actions.messages(SyncRequest.class)) {
            expect("the sender in the SyncRequest", request.from()).isEqualTo(NODE1.id());
            expect("the claims in the SyncRequest", request.updates()).contains(NODE1.alive(0));
        }
    }

    @Property(tries = 20)
    @Check(rules = "J2")
    void aSyncRequestIsAnsweredWithTheView(
            @ForAll @IntRange(min = 3, max = 30) int members, @ForAll MemberState stateOfNode3) {
        SoloMember member = member(1, DEFAULTS, members);
        hear(member, NODE3.claim(stateOfNode3, 1));
        Peer newcomer = Peer.number(members + 1);

        Actions answer = member.receive(newcomer, newcomer.syncRequest(newcomer.alive(0)));

        expect("the receivers of a Sync", answer.receivers(Sync.class)).isEqualTo(List.of(newcomer.toString()));
        List<MemberUpdate> claims = answer.messages(Sync.class).get(0).updates();
        expect("the claims of the view that the Sync lacks", without(view(member), claims))
                .isEmpty();
        expect("the claims in the Sync that the view lacks", without(claims, view(member)))
                .isEmpty();
    }

    /** node3 has restarted at another address, and its new claim loses against the old one. */
    @Example
    @Check(rules = "J2")
    void theSyncGoesWhereTheRequestCameFrom() {
        SoloMember member = member(1, DEFAULTS, 3);
        Peer restarted = NODE3.moved();

        Actions answer = member.receive(restarted, restarted.syncRequest(restarted.alive(0)));

        expect("the receivers of a Sync", answer.receivers(Sync.class))
                .isEqualTo(List.of(Wording.receiver(restarted.address())));
    }

    @Property(tries = 256)
    @Check(rules = "M1")
    void theWinningClaimIsStored(
            @ForAll MemberState firstState,
            @ForAll @IntRange(max = 3) int firstAge,
            @ForAll MemberState secondState,
            @ForAll @IntRange(max = 3) int secondAge) {
        SoloMember member = SoloMember.start();
        MemberUpdate first = claim(firstState, firstAge);
        MemberUpdate second = claim(secondState, secondAge);

        hear(member, first);
        expect("the claim about node3 in the view", claimAbout(NODE3, member)).isEqualTo(first);
        hear(member, second);

        expect("the claim about node3 in the view", claimAbout(NODE3, member))
                .isEqualTo(second.supersedes(first) ? second : first);
    }

    @Property(tries = 6)
    @Check(rules = "M1")
    void everyMessageIsMerged(@ForAll Kind message) {
        SoloMember member = member(1, DEFAULTS, 3);

        // Answering a Ping is task 3, so the call may end at its TODO.
        Actions.ifWritten(() -> member.receive(NODE2, message.with(NODE2.alive(0), NODE3.alive(1), NODE4.alive(0))));

        expect("the claim about node3 in the view", claimAbout(NODE3, member)).isEqualTo(NODE3.alive(1));
        expect("the claim about node4 in the view", claimAbout(NODE4, member)).isEqualTo(NODE4.alive(0));
    }

    @Property(tries = 32)
    @Check(rules = "M4")
    void eachChangeOfStateIsReported(
            @ForAll boolean startsSuspect, @ForAll MemberState state, @ForAll @IntRange(max = 2) int incarnation) {
        SoloMember member = SoloMember.start();
        MemberUpdate first = NODE3.claim(startsSuspect ? SUSPECT : ALIVE, 1);
        MemberUpdate second = NODE3.claim(state, incarnation);

        expect("the reports", hear(member, first).changes())
                .isEqualTo(List.of(new MembershipChange(NODE3.id(), Optional.empty(), first.state())));
        List<MembershipChange> reports = hear(member, second).changes();

        MembershipChange change = new MembershipChange(NODE3.id(), Optional.of(first.state()), state);
        expect("the reports", reports)
                .isEqualTo(second.supersedes(first) && state != first.state() ? List.of(change) : List.of());
    }

    @Property(tries = 2)
    @Check(rules = "M4")
    void aMemberThatComesBackIsReported(@ForAll boolean hasLeft) {
        SoloMember member = member(1, DEFAULTS, 3);
        MemberState gone = hasLeft ? LEFT : DEAD;
        hear(member, NODE3.claim(gone, 0));

        expect("the reports", hear(member, NODE3.alive(1)).changes())
                .isEqualTo(List.of(new MembershipChange(NODE3.id(), Optional.of(gone), ALIVE)));
    }

    @Property(tries = 4)
    @Check(rules = "V1")
    void theQueriesReadTheView(@ForAll MemberState stateOfNode3) {
        SoloMember member = member(1, DEFAULTS, 3);
        MemberUpdate claim = NODE3.claim(stateOfNode3, 1);
        hear(member, claim);
        List<String> alive = names(Peer.numbers(1, stateOfNode3 == ALIVE ? 3 : 2));

        expect("the members in allMembers()", ids(member.allMembers())).isEqualTo(names(Peer.numbers(1, 3)));
        expect("the members in aliveMembers()", ids(member.aliveMembers())).isEqualTo(alive);
        expect("clusterSize()", member.<Integer>ask("clusterSize()", MembershipProtocol::clusterSize))
                .isEqualTo(alive.size());
        for (Peer peer : Peer.numbers(1, 4)) {
            String query = "isAlive(" + peer + ")";
            expect(query, member.<Boolean>ask(query, protocol -> protocol.isAlive(peer.id())))
                    .isEqualTo(alive.contains(peer.toString()));
        }
        expect("metadata(node1)", member.metadata(NODE1)).isEqualTo(Map.of());
        expect("metadata(node3)", member.metadata(NODE3)).isEqualTo(claim.metadata());
        expect("metadata(node4)", member.metadata(NODE4)).isEqualTo("nothing");
    }

    /** A claim about node3, which has another address in its second incarnation. */
    private static MemberUpdate claim(MemberState state, int age) {
        return (age == 1 ? NODE3.moved() : NODE3).claim(state, INCARNATIONS.get(age));
    }

    private static List<MemberUpdate> view(SoloMember member) {
        return member.allMembers().stream().map(Member::toUpdate).toList();
    }

    private static List<String> ids(List<Member> members) {
        return members.stream().map(entry -> entry.id().value()).sorted().toList();
    }

    private static List<MemberUpdate> without(List<MemberUpdate> claims, List<MemberUpdate> others) {
        return claims.stream().filter(claim -> !others.contains(claim)).toList();
    }
}
