package gossipkit.tests.broadcast;

import static gossipkit.tests.CarelessCaller.tryToEmpty;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.broadcast.harness.Messages.PRUNE;
import static gossipkit.tests.broadcast.harness.Messages.gossip;
import static gossipkit.tests.broadcast.harness.Messages.graft;
import static gossipkit.tests.broadcast.harness.Messages.iHave;

import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.net.Address;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Trial;
import gossipkit.tests.broadcast.harness.Actions;
import gossipkit.tests.broadcast.harness.History;
import gossipkit.tests.broadcast.harness.Input;
import gossipkit.tests.broadcast.harness.Input.Kind;
import gossipkit.tests.broadcast.harness.Member;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 5: peers come and go. */
@Checks(value = "peers", builtIn = true)
public class PeersChecks {

    private static final BroadcastSettings SETTINGS = BroadcastSettings.defaults();

    @Example
    @Check(rules = "P1")
    void peersComeUpEagerAndGo() {
        Member member = new Member(2, 3);
        member.down(3);
        member.demandPeers("P1.down-is-no-peer", Set.of(2), Set.of());
    }

    @Example
    @Check(rules = "P1")
    void whoIsUpAlreadyStaysAsItIsAndNobodyIsItsOwnPeer() {
        Member member = new Member(2, 3);
        member.makeLazy(3);
        member.up(3);
        member.up(Member.SELF);
        member.demandPeers("P1.known-peer-stays", Set.of(2), Set.of(3));
    }

    @Example
    @Check(rules = "P1")
    void aNewcomerHearsWhatIsSaidFromNowOn() {
        Member member = new Member(2, 3);
        member.hear(2, gossip(1));
        member.demandActions("P1.nothing-is-sent", Actions.NONE, member.up(4));
        member.demandActions("P1.nothing-is-sent", Actions.NONE, member.pass(SETTINGS.announceDelay()));
        member.demandSpread(2, gossip(2), member.hearNew(2, gossip(2)), 3, 4);
    }

    @Example
    @Check(rules = "P2")
    void aLateMessageMakesNobodyAPeer() {
        Member member = new Member(2, 3);
        member.down(3);
        Actions found = member.hear(3, gossip(1));
        member.demandActions(
                "P2.handled-like-any-other", Actions.NONE.deliver(gossip(1)).send(gossip(1), 2), found);
        member.demandPeers("P2.makes-no-peer", Set.of(2), Set.of());
        member.demandActions("P2.handled-like-any-other", Actions.NONE.send(PRUNE, 3), member.hear(3, gossip(1)));
        member.demandActions(
                "P2.handled-like-any-other", Actions.NONE.send(gossip(1), 3), member.hear(3, graft(gossip(1))));
        member.hear(3, PRUNE);
        member.demandPeers("P2.makes-no-peer", Set.of(2), Set.of());
    }

    @Example
    @Check(rules = "P3")
    void theDeadAreNotAsked() {
        Duration longEnough = SETTINGS.graftTimeout().plus(SETTINGS.retryTimeout());
        // What fails without any peerDown says nothing about P3.
        Member control = new Member(2, 3);
        control.hear(2, iHave(gossip(1)));
        control.hear(3, iHave(gossip(1)));
        Actions asked = control.pass(longEnough);
        control.demand("G2.a-holder-is-asked", !asked.all().isEmpty(), "a Graft to node2 or node3", asked);

        Member member = new Member(2, 3);
        member.hear(3, iHave(gossip(1)));
        member.hear(3, iHave(gossip(1)));
        member.hear(2, iHave(gossip(1)));
        member.down(3);
        Actions found = member.pass(longEnough);
        member.demandActions(
                isSentTo(3, found) ? "P3.not-asked" : "P3.others-stay", Actions.NONE.send(graft(gossip(1)), 2), found);
    }

    @Example
    @Check(rules = "P3")
    void theDeadAreToldNothing() {
        // What fails without any peerDown says nothing about P3.
        Member control = new Member(2, 4);
        control.makeLazy(4);
        boolean early = isSentTo(4, control.hear(2, gossip(1)));
        control.demandActions(
                early ? "A1.on-time" : "B3.announced-to-lazy-peers",
                Actions.NONE.send(iHave(gossip(1)), 4),
                control.pass(SETTINGS.announceDelay()));

        // A loop that removes from its own collection throws only for some places in it.
        demandOnlyOthersAreTold(3, 4, 5);
        demandOnlyOthersAreTold(4, 3, 5);
        demandOnlyOthersAreTold(5, 3, 4);
    }

    private static void demandOnlyOthersAreTold(int dead, int... others) {
        Member member = new Member(2, 3, 4, 5);
        List.of(3, 4, 5).forEach(member::makeLazy);
        member.hear(2, gossip(1));
        member.down(dead);
        Actions found = member.pass(SETTINGS.announceDelay());
        member.demandActions(
                isSentTo(dead, found) ? "P3.not-announced" : "P3.others-stay",
                Actions.NONE.send(iHave(gossip(1)), others),
                found);
    }

    private static boolean isSentTo(int peer, Actions actions) {
        return actions.receivers(BroadcastMessage.class).contains(Member.address(peer));
    }

    @Example
    @Check(rules = "R2")
    void whatWasReturnedStaysAsItWas() {
        Member member = new Member(2, 3);
        Set<Address> eager = member.protocol().eagerPeers();
        Set<Address> lazy = member.protocol().lazyPeers();
        member.makeLazy(3);
        demandEqual(
                "R2",
                "eager peers returned before the Prune",
                "node2, node3",
                member.words().of(eager));
        demandEqual(
                "R2",
                "lazy peers returned before the Prune",
                "none",
                member.words().of(lazy));
        tryToEmpty(member.protocol().eagerPeers());
        tryToEmpty(member.protocol().lazyPeers());
        member.demandPeers("R2", Set.of(2), Set.of(3));
    }

    @Example
    @Check(rules = {"R1", "P1"})
    void nullIsRefusedAndStrangersMayGo() {
        Member member = new Member(2, 3);
        member.demandRefused("peerDown(null)", protocol -> protocol.peerDown(null));
        member.demandActions("P1.nothing-is-sent", Actions.NONE, member.down(4));
        member.demandPeers("P1.down-is-no-peer", Set.of(2, 3), Set.of());
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"P1", "P2", "P3"})
    void anyHistoryOfPeers(@ForAll("histories") List<Input> inputs) {
        History.trial(SETTINGS, inputs).demandTask(5);
    }

    @Provide
    Arbitrary<List<Input>> histories() {
        return Input.histories(
                Kind.UP, Kind.DOWN, Kind.GOSSIP, Kind.PRUNE, Kind.PASS, Kind.I_HAVE, Kind.GRAFT, Kind.BROADCAST);
    }

    @Property(tries = Trial.CARELESS_TRIES)
    @Check(rules = {"R1", "R2"})
    void anyCarelessCaller(@ForAll("mixed") List<Input> steps) {
        History.trial(SETTINGS, steps).demandRobustness();
    }

    @Provide
    Arbitrary<List<Input>> mixed() {
        return Input.mixed();
    }
}
