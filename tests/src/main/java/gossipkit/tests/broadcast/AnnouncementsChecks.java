package gossipkit.tests.broadcast;

import static gossipkit.tests.broadcast.harness.Messages.gossip;
import static gossipkit.tests.broadcast.harness.Messages.iHave;

import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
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

/** Task 3: over links that are not in the tree go ids only. */
@Checks(value = "announcements", builtIn = true)
public class AnnouncementsChecks {

    private static final Duration DELAY = BroadcastSettings.defaults().announceDelay();
    private static final Duration PART = DELAY.dividedBy(5);

    /** A member whose peer node3 is lazy. */
    private static Member member() {
        Member member = new Member(2, 3, 4);
        member.makeLazy(3);
        return member;
    }

    /** @param ifSilent the clause that is broken if nothing is sent in that time */
    private static void demandAnnounced(Member member, Duration time, String ifSilent, Gossip... messages) {
        Actions found = member.pass(time);
        Actions expected = Actions.NONE.send(iHave(messages), 3);
        boolean surplus = found.receivers(IHave.class).stream().anyMatch(peer -> !peer.equals(Member.address(3)))
                || found.messages(IHave.class).stream()
                        .anyMatch(sent -> !iHave(messages).ids().containsAll(sent.ids()));
        String ifWrong = found.sent(IHave.class).size() < found.all().size()
                ? "A1.no-payload"
                : surplus ? "A1.only-waiting-ids" : "A1.all-ids-together";
        member.demandActions(found.all().isEmpty() ? ifSilent : ifWrong, expected, found);
    }

    @Example
    @Check(rules = {"B3", "A1"})
    void aLazyPeerGetsTheIdInTimeAndNoPayload() {
        Member member = member();
        member.demandSpread(2, gossip(1), member.hearNew(2, gossip(1)), 4);
        demandAnnounced(member, DELAY, "B3.announced-to-lazy-peers", gossip(1));
    }

    @Example
    @Check(rules = "A1")
    void idsTravelTogetherAndOnce() {
        Member member = member();
        member.hear(2, gossip(1));
        member.demandActions("A1.on-time", Actions.NONE, member.pass(PART));
        member.hear(2, gossip(2));
        demandAnnounced(member, DELAY.minus(PART), "A1.on-time", gossip(1), gossip(2));
        member.hear(2, gossip(3));
        member.demandActions("A1.on-time", Actions.NONE, member.pass(DELAY.minus(PART)));
        demandAnnounced(member, PART, "A1.announced-every-time", gossip(3));
        member.demandActions("A1.only-waiting-ids", Actions.NONE, member.pass(DELAY.multipliedBy(2)));
    }

    @Example
    @Check(rules = "A2")
    void aPeerThatHasBecomeEagerIsToldOfWhatWaits() {
        Member member = member();
        member.hear(2, gossip(1));
        member.hear(3, gossip(2));
        Actions expected = Actions.NONE.send(iHave(gossip(1)), 3);
        Actions found = member.pass(DELAY);
        if (!expected.isSameAs(found)) {
            member.demandPeers("B2.sender-becomes-eager", Set.of(2, 3, 4), Set.of());
        }
        member.demandActions("A2", expected, found);
    }

    @Example
    @Check(rules = {"R1", "A1"})
    void unknownTimersDoNothing() {
        Member member = member();
        member.hear(2, gossip(1));
        member.demandRefused("handleTimer(null)", protocol -> protocol.handleTimer(null));
        member.demandActions("R1.unknown-timer", Actions.NONE, member.timer("a name that nobody gave"));
        demandAnnounced(member, DELAY, "B3.announced-to-lazy-peers", gossip(1));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"B3", "A1", "A2", "R1"})
    void anyHistoryOfAnnouncements(@ForAll("histories") List<Input> inputs) {
        History.trial(BroadcastSettings.defaults(), inputs).demandTask(3);
    }

    @Provide
    Arbitrary<List<Input>> histories() {
        return Input.histories(Kind.GOSSIP, Kind.PRUNE, Kind.PASS, Kind.BROADCAST);
    }
}
