package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.NODE2;
import static gossipkit.tests.swim.page.Steps.NODE3;
import static gossipkit.tests.swim.page.Steps.aboutNode1;
import static gossipkit.tests.swim.page.Steps.claimsTo;
import static gossipkit.tests.swim.page.Steps.hear;
import static gossipkit.tests.swim.page.Steps.member;
import static org.apiguardian.api.API.Status.INTERNAL;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Task 10 of the first page: the number and the size of messages have limits. */
@API(status = INTERNAL)
@Checks(value = "fanout_limit", builtIn = true)
public class PageLimitChecks {

    @Property(tries = 20)
    @Check(rules = "G3")
    void noCallExceedsTheFanout(
            @ForAll @IntRange(min = 1, max = 4) int fanout, @ForAll @IntRange(min = 3, max = 30) int members) {
        afterEachCall(DEFAULTS.withFanout(fanout), members, actions -> {
            List<Send> counted = actions.sends().stream()
                    .filter(send -> !(send.message() instanceof PingReq || send.message() instanceof SyncRequest))
                    .toList();
            assertThat(counted).as("messages in one call").hasSizeLessThanOrEqualTo(fanout);
        });
    }

    @Property(tries = 20)
    @Check(rules = "G1")
    void onlyASyncExceedsMaxPiggyback(
            @ForAll @IntRange(min = 1, max = 5) int maxPiggyback, @ForAll @IntRange(min = 3, max = 30) int members) {
        afterEachCall(DEFAULTS.withMaxPiggyback(maxPiggyback), members, actions -> {
            for (GossipMessage message : actions.messages(GossipMessage.class)) {
                if (!(message instanceof Sync)) {
                    assertThat(message.updates())
                            .as("claims in " + Wording.nameOf(message))
                            .hasSizeLessThanOrEqualTo(maxPiggyback);
                }
            }
        });
    }

    /** The Ack has room for one claim, and two are due: the refutation, and the suspicion of node2. */
    @Example
    @Check(rules = "S2")
    void aRefutationHasPriority() {
        SoloMember member = member(10, DEFAULTS.withMaxPiggyback(1), 4);
        member.receive(NODE3, Peer.gossip(NODE2.suspect(0)));

        Actions answer = member.receive(NODE2, NODE2.ping(7, NODE1.suspect(0)));

        expect("the claims about node1 that node2 is sent", claimsTo(NODE2, NODE1, answer))
                .contains(aboutNode1(ALIVE, 1));
    }

    /** Makes each kind of call, and passes on what it returns. */
    private static void afterEachCall(GossipConfig config, int members, Consumer<Actions> check) {
        SoloMember member = SoloMember.start(config);
        Peer stranger = Peer.number(40);
        check.accept(member.learns(Peer.numbers(2, members)));
        check.accept(member.bootstrap(List.of(NODE2.address())));
        check.accept(member.tick());
        check.accept(member.receive(stranger, stranger.ping(7)));
        check.accept(hear(member, NODE2.suspect(0), NODE3.suspect(0)));
        for (Kind message : Kind.values()) {
            // A PingReq brings no accusation, because the relayed Ping may come on top of the fanout.
            GossipMessage sent = message == Kind.PING_REQ ? message.with() : message.with(member.accusation());
            check.accept(member.receive(NODE2, sent));
        }
        member.passUntil(Duration.ofSeconds(20), timer -> {
            member.setClock(timer.due());
            check.accept(member.fire(timer.name()));
        });
        check.accept(member.tick());
        // A course may drop tasks 8 and 9, so these two calls may end at their TODOs.
        check.accept(Actions.ifWritten(() -> member.updateMetadata("role", "leader")));
        check.accept(Actions.ifWritten(member::leave));
        check.accept(member.receive(NODE2, NODE2.ping(7)));
    }
}
