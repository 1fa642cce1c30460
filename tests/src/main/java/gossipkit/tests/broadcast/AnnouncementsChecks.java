package gossipkit.tests.broadcast;

import static gossipkit.tests.broadcast.harness.Messages.PRUNE;
import static gossipkit.tests.broadcast.harness.Messages.gossip;
import static gossipkit.tests.broadcast.harness.Messages.iHave;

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
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 3: over links that are not in the tree go ids only. */
@Checks("announcements")
public class AnnouncementsChecks {

    private static final Duration DELAY = BroadcastSettings.defaults().announceDelay();
    private static final Duration PART = DELAY.dividedBy(5);

    /** A member whose peer node3 is lazy. */
    private static Member member() {
        Member member = new Member(2, 3, 4);
        member.hear(3, PRUNE);
        return member;
    }

    @Example
    @Check(rules = {"B3", "A1"})
    void aLazyPeerGetsTheIdInTimeAndNoPayload() {
        Member member = member();
        Actions atOnce = member.hear(2, gossip(1));
        member.demandActions("B3", Actions.NONE.deliver(gossip(1)).send(gossip(1), 4), atOnce);
        member.demandActions("A1", Actions.NONE.send(iHave(gossip(1)), 3), member.pass(DELAY));
    }

    @Example
    @Check(rules = "A1")
    void idsTravelTogetherAndOnce() {
        Member member = member();
        member.hear(2, gossip(1));
        member.demandActions("A1", Actions.NONE, member.pass(PART));
        member.hear(2, gossip(2));
        Actions found = member.pass(DELAY.minus(PART));
        member.demandActions("A1", Actions.NONE.send(iHave(gossip(1), gossip(2)), 3), found);
        member.hear(2, gossip(3));
        member.demandActions("A1", Actions.NONE, member.pass(DELAY.minus(PART)));
        member.demandActions("A1", Actions.NONE.send(iHave(gossip(3)), 3), member.pass(PART));
        member.demandActions("A1", Actions.NONE, member.pass(DELAY.multipliedBy(2)));
    }

    @Example
    @Check(rules = "A2")
    void aPeerThatHasBecomeEagerIsToldOfWhatWaits() {
        Member member = member();
        member.hear(2, gossip(1));
        member.hear(3, gossip(2));
        member.demandActions("A2", Actions.NONE.send(iHave(gossip(1)), 3), member.pass(DELAY));
    }

    @Example
    @Check(rules = {"R1", "A1"})
    void unknownTimersDoNothing() {
        Member member = member();
        member.hear(2, gossip(1));
        member.demandRefused("handleTimer(null)", protocol -> protocol.handleTimer(null));
        member.demandActions("R1", Actions.NONE, member.timer("a name that nobody gave"));
        member.demandActions("A1", Actions.NONE.send(iHave(gossip(1)), 3), member.pass(DELAY));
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
