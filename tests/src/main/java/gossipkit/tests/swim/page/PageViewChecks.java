package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Scenes.play;
import static gossipkit.tests.swim.page.Scenes.playQuietlyUnless;
import static gossipkit.tests.swim.page.Scenes.playWithoutCompany;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.expectInView;
import static gossipkit.tests.swim.page.Steps.expectMerge;
import static gossipkit.tests.swim.page.Steps.expectState;
import static gossipkit.tests.swim.page.Steps.names;
import static gossipkit.tests.swim.page.Steps.view;
import static gossipkit.tests.swim.page.Steps.withoutExtras;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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

    @Property(tries = 14)
    @Check(rules = "J1")
    void eachSeedGetsYourClaim(@ForAll @IntRange(min = 1, max = 7) int count, @ForAll boolean knowsASeed) {
        playQuietlyUnless(count == 2, 1, DEFAULTS, knowsASeed ? 2 : 1, scene -> {
            List<Peer> seeds = scene.peers(2, count + 1);

            Actions actions = scene.call(
                    member -> member.bootstrap(seeds.stream().map(Peer::address).toList()));

            expect("the receivers of a SyncRequest", actions.receivers(SyncRequest.class))
                    .isEqualTo(names(seeds));
            for (SyncRequest request : actions.messages(SyncRequest.class)) {
                expect("the sender in the SyncRequest", request.from()).isEqualTo(NODE1.id());
                expect("the claims in the SyncRequest", request.updates())
                        .contains(scene.member.ownClaim().orElse(NODE1.alive(0)));
            }
        });
    }

    @Property(tries = 20)
    @Check(rules = "J2")
    void aSyncRequestIsAnsweredWithTheView(
            @ForAll @IntRange(min = 3, max = 30) int members, @ForAll MemberState stateOfNode3) {
        playQuietlyUnless(members < 10, 1, DEFAULTS, members, scene -> {
            expectSync(scene, scene.node2);
            scene.setUp(scene.node3.claim(stateOfNode3, 1));

            expectSync(scene, scene.peer(members + 1));
        });
    }

    /** A sender that has restarted makes a claim that loses against the old one. */
    @Property(tries = 6)
    @Check(rules = "J2")
    void theSyncGoesWhereTheRequestCameFrom(@ForAll Sender sender) {
        play(1, DEFAULTS, 3, scene -> expectSync(scene, sender.in(scene)));
    }

    @Property(tries = 256)
    @Check(rules = "M1")
    void theWinningClaimIsStored(
            @ForAll MemberState firstState,
            @ForAll @IntRange(max = 3) int firstAge,
            @ForAll MemberState secondState,
            @ForAll @IntRange(max = 3) int secondAge) {
        playQuietlyUnless(firstAge == 0 && secondAge == 1, 1, DEFAULTS, 1, scene -> {
            MemberUpdate first = claim(scene.node3, firstState, firstAge);
            MemberUpdate second = claim(scene.node3, secondState, secondAge);

            scene.hear(first);
            expectInView(scene, first);
            scene.hear(second);

            expectInView(scene, second.supersedes(first) ? second : first);
        });
    }

    /** That node2 can send a message does not make its old claim win. */
    @Property(tries = 54)
    @Check(rules = "M1")
    void everyMessageIsMerged(@ForAll Kind message, @ForAll Sender sender) {
        playQuietlyUnless(sender == Sender.ALIVE, 1, DEFAULTS, 3, scene -> {
            Peer peer = sender.in(scene);
            MemberState stateOfNode2 = scene.member.state(scene.node2).orElse(ALIVE);
            MemberUpdate[] claims = {scene.node2.alive(0), scene.node3.alive(1), scene.node4.alive(0)};

            // Answering a Ping is task 3, so the call may end at its TODO.
            Actions.ifWritten(() -> message.send(scene, peer, claims).answer());

            expectInView(scene, scene.node3.alive(1));
            expectInView(scene, scene.node4.alive(0));
            Statement.MERGE.judge(() -> expectState(scene, scene.node2, stateOfNode2, "after its message"));
        });
    }

    @Property(tries = 24)
    @Check(rules = "M4")
    void eachChangeOfStateIsReported(
            @ForAll boolean startsSuspect, @ForAll MemberState state, @ForAll @IntRange(max = 2) int incarnation) {
        playQuietlyUnless(incarnation == 1, 1, DEFAULTS, 1, scene -> {
            MemberUpdate first = scene.node3.claim(startsSuspect ? SUSPECT : ALIVE, 1);
            MemberUpdate second = scene.node3.claim(state, incarnation);

            expect("the reports", scene.hear(first, scene.node4.alive(0)).changes())
                    .containsExactlyInAnyOrder(
                            new MembershipChange(first.id(), Optional.empty(), first.state()),
                            new MembershipChange(scene.node4.id(), Optional.empty(), ALIVE));
            List<MembershipChange> reports = scene.hear(second).changes();

            MembershipChange change = new MembershipChange(first.id(), Optional.of(first.state()), state);
            expect("the reports", reports)
                    .isEqualTo(second.supersedes(first) && state != first.state() ? List.of(change) : List.of());
        });
    }

    /** The member goes and comes back twice. */
    @Property(tries = 4)
    @Check(rules = "M4")
    void aMemberThatComesBackIsReported(@ForAll boolean hasLeft, @ForAll boolean asSuspect) {
        play(1, DEFAULTS, 3, scene -> {
            MemberState gone = hasLeft ? LEFT : DEAD;
            MemberState back = asSuspect ? SUSPECT : ALIVE;

            for (int life = 1; life <= 2; life++) {
                scene.hear(scene.node3.claim(gone, life - 1));
                expect("the reports", scene.hear(scene.node3.claim(back, life)).changes())
                        .isEqualTo(List.of(new MembershipChange(scene.node3.id(), Optional.of(gone), back)));
            }
        });
    }

    @Property(tries = 12)
    @Check(rules = "M1")
    void aClaimIsMergedFromEachState(@ForAll MemberState state, @ForAll @IntRange(max = Past.NEWER) int incarnation) {
        playWithoutCompany(1, DEFAULTS, 2, scene -> expectMerge(scene, state, incarnation, scene::hear));
    }

    @Property(tries = 16)
    @Check(rules = "V1")
    void theQueriesReadTheView(@ForAll MemberState stateBefore, @ForAll MemberState state) {
        playQuietlyUnless(stateBefore == ALIVE, 1, DEFAULTS, 3, scene -> {
            expectQueriesAfter(scene.node3.claim(stateBefore, 1), scene);
            expectQueriesAfter(scene.node3.claim(state, 2), scene);
        });
    }

    private static void expectSync(Scene scene, Peer sender) {
        scene.watch((message, actions) ->
                actions.messages(Sync.class).forEach(sync -> Statement.SYNC.judge(() -> expectView(scene, sync))));

        Actions answer = Kind.SYNC_REQUEST.send(scene, sender, sender.alive(0)).answer();

        Statement.SYNC.judge(() -> Kind.SYNC_REQUEST.expectUsualAnswer(scene, sender, answer));
    }

    private static void expectView(Scene scene, Sync sync) {
        List<MemberUpdate> claims = withoutExtras(sync.updates());
        List<MemberUpdate> view = withoutExtras(view(scene.member));
        expect("the claims of the view that the Sync lacks", without(view, claims))
                .isEmpty();
        expect("the claims in the Sync that the view lacks", without(claims, view))
                .isEmpty();
    }

    private static void expectQueriesAfter(MemberUpdate aboutNode3, Scene scene) {
        scene.hear(aboutNode3);
        SoloMember member = scene.member;
        List<Peer> all = List.of(NODE1, scene.node2, scene.node3);
        List<Peer> alive = all.subList(0, aboutNode3.state() == ALIVE ? 3 : 2);

        expect(
                        "the members in allMembers()",
                        ids(withoutExtras(view(member)).stream().map(MemberUpdate::id)))
                .isEqualTo(names(all));
        expect(
                        "the members in aliveMembers()",
                        ids(member.aliveMembers().stream().map(Member::id)))
                .isEqualTo(names(alive));
        expect("clusterSize()", member.<Integer>ask("clusterSize()", MembershipProtocol::clusterSize))
                .isEqualTo(alive.size());
        for (Peer peer : List.of(NODE1, scene.node2, scene.node3, scene.node4)) {
            String query = "isAlive(" + peer + ")";
            expect(query, member.<Boolean>ask(query, protocol -> protocol.isAlive(peer.id())))
                    .isEqualTo(alive.contains(peer));
        }
        expect("metadata(node1)", member.metadata(NODE1)).isEqualTo(Map.of());
        expect("metadata(" + scene.node3 + ")", member.metadata(scene.node3)).isEqualTo(aboutNode3.metadata());
        expect("metadata(" + scene.node4 + ")", member.metadata(scene.node4)).isEqualTo("nothing");
    }

    /** The peer has another address in its second incarnation. */
    private static MemberUpdate claim(Peer peer, MemberState state, int age) {
        return (age == 1 ? peer.moved() : peer).claim(state, INCARNATIONS.get(age));
    }

    private static List<String> ids(Stream<MemberId> members) {
        return members.map(MemberId::value).sorted().toList();
    }

    private static List<MemberUpdate> without(List<MemberUpdate> claims, List<MemberUpdate> others) {
        return claims.stream().filter(claim -> !others.contains(claim)).toList();
    }
}
