package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.NODE2;
import static gossipkit.tests.swim.page.Steps.NODE4;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.aboutNode1;
import static gossipkit.tests.swim.page.Steps.claimsTo;
import static gossipkit.tests.swim.page.Steps.expectToSpread;
import static gossipkit.tests.swim.page.Steps.hear;
import static gossipkit.tests.swim.page.Steps.member;
import static gossipkit.tests.swim.page.Steps.pingIn;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Task 6 of the first page: refuting, and spreading the news. */
@API(status = INTERNAL)
@Checks(value = "refutation", builtIn = true)
public class PageRefutationChecks {

    @Property(tries = 150)
    @Check(rules = "S1")
    void anAccusationIsOutbid(
            @ForAll @IntRange(min = 1, max = 3) int severity,
            @ForAll @IntRange(max = 4) int firstIncarnation,
            @ForAll @IntRange(max = 6) int secondIncarnation) {
        SoloMember member = member(6, DEFAULTS, 3);
        MemberState accused = MemberState.values()[severity];

        hear(member, aboutNode1(accused, firstIncarnation));
        expect("its own claim", member.ownClaim()).isEqualTo(aboutNode1(ALIVE, firstIncarnation + 1));
        hear(member, aboutNode1(accused, secondIncarnation));

        expect("its own claim", member.ownClaim())
                .isEqualTo(aboutNode1(ALIVE, Math.max(firstIncarnation, secondIncarnation) + 1));
    }

    @Property(tries = 30)
    @Check(rules = "S2")
    void theSenderHearsTheRefutation(@ForAll Kind message, @ForAll @IntRange(min = 3, max = 30) int members) {
        SoloMember member = member(6, DEFAULTS, members);

        Actions answer = member.receive(NODE2, message.with(NODE1.suspect(0)));

        expect("the claims about node1 that node2 is sent", claimsTo(NODE2, NODE1, answer))
                .contains(aboutNode1(ALIVE, 1));
    }

    @Example
    @Check(rules = "S1")
    void aRefutationIsPassedOn() {
        SoloMember member = member(6, DEFAULTS, 4);

        hear(member, NODE1.suspect(0));

        expectToSpread(member, aboutNode1(ALIVE, 1));
    }

    @Property(tries = 24)
    @Check(rules = "M4")
    void aClaimThatYouHearIsPassedOn(@ForAll Kind message, @ForAll MemberState state) {
        SoloMember member = member(6, PATIENT, 4);
        member.answeredTicks(12);

        member.receive(NODE2, message.with(NODE4.claim(state, 1)));

        expectToSpread(member, NODE4.claim(state, 1));
    }

    @Property(tries = 2)
    @Check(rules = "M4")
    void aNewMemberIsPassedOn(@ForAll boolean joins) {
        SoloMember member = member(6, PATIENT, 3);
        member.answeredTicks(12);

        member.receive(NODE4, joins ? NODE4.syncRequest(NODE4.alive(0)) : Peer.gossip(NODE4.alive(0)));

        expectToSpread(member, NODE4.alive(0));
    }

    @Property(tries = 4)
    @Check(rules = "G2")
    void aNewerClaimReplacesTheQueuedOne(@ForAll MemberState state) {
        SoloMember member = member(6, PATIENT, 4);

        hear(member, NODE4.claim(state, 1));

        for (MemberUpdate sent : member.answeredTicks(3).claimsAbout(NODE4)) {
            expect("the claim about node4 in a message", sent).isEqualTo(NODE4.claim(state, 1));
        }
    }

    @Example
    @Check(rules = "M4")
    void yourSuspicionIsPassedOn() {
        SoloMember member = member(6, PATIENT, 4);
        member.answeredTicks(12);

        Peer silent = pingIn(member.nextTick()).target();

        expectToSpread(member, silent.suspect(0));
    }
}
