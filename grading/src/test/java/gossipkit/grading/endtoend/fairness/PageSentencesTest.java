package gossipkit.grading.endtoend.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Binding;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.MemberState;
import gossipkit.tests.Subject;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Learners' tests run on the reference and the variants, so these keep the first page of {@code swim} as it is worded.
 * The page's properties show most of that. Here are the sentences of which they demand less than a literal test does.
 */
@Tag("weekly")
class PageSentencesTest {

    private static final Peer NODE2 = Peer.number(2);
    private static final Peer NODE3 = Peer.number(3);

    static List<String> correctSolutions() throws IOException {
        try (Stream<Path> variants = Files.list(Path.of("../mutants/variants/swim"))) {
            return Stream.concat(Stream.of("solution"), variants.sorted().map(Path::toString))
                    .toList();
        }
    }

    @AfterEach
    void unbind() {
        Subject.bind(null, 0);
    }

    @ParameterizedTest
    @MethodSource("correctSolutions")
    void aLiteralTestOfASentencePasses(String solution) throws Ungradable {
        Subjects subjects = new Subjects();
        try (LoadedSubject subject = subjects.load(subjects.find(solution))) {
            Binding.bind(subject, 1);

            afterLeavingTicksDoNothing();
            eachPingCarriesQueuedClaims();
            aRelayForwardsAnAckBeforeProbeTimeout();
            anIncarnationBelowTheBoundIsStored();
        }
    }

    private static SoloMember start() {
        return SoloMember.start().among(Peer.numbers(2, 4));
    }

    private static void afterLeavingTicksDoNothing() {
        SoloMember member = start();
        member.tick();
        member.leave();
        member.advance(member.config().probeInterval());

        assertThat(member.tick().all()).isEmpty();
    }

    private static void eachPingCarriesQueuedClaims() {
        SoloMember member = start();

        assertThat(member.answeredTicks(2).messages(Ping.class))
                .hasSize(2)
                .allSatisfy(ping -> assertThat(ping.updates())
                        .hasSizeBetween(1, member.config().maxPiggyback()));
    }

    private static void aRelayForwardsAnAckBeforeProbeTimeout() {
        SoloMember member = start();
        PingReq request = NODE2.pingReq(7, NODE3);
        Pinged relayed = Pinged.in(member.receive(NODE2, request), "P7");
        member.advance(member.config().probeTimeout().minusMillis(1));

        Actions answer = member.receive(NODE3, relayed.ack());

        assertThat(answer.messages(Ack.class)).map(Ack::seq).containsExactly(request.seq());
    }

    private static void anIncarnationBelowTheBoundIsStored() {
        SoloMember member = start();

        member.receive(NODE2, Peer.gossip(NODE3.dead((1L << 62) - 1)));

        assertThat(member.state(NODE3)).contains(MemberState.DEAD);
    }
}
