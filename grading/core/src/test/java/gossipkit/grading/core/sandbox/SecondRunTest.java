package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Sources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.client.Recording.Exchange;
import gossipkit.swim.MembershipProtocol;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecondRunTest {

    private static final List<Exchange> CALLS = List.of(call("first", "ab"), call("second", "c"), call("third", "def"));

    private static Exchange call(String name, String answer) {
        return new Exchange(name, new byte[0], bytes(answer));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void theSameAnswersInOneFrameAreNoDifference() {
        assertThat(SecondRun.firstDifference(CALLS, bytes("abcdef"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', first", "cabdef, first", "abXdef, second", "ab, second", "abcde, third", "abcdefg, third"})
    void aChangedOrCutFrameNamesTheFirstCallThatDiffers(String answers, String call) {
        assertThat(SecondRun.firstDifference(CALLS, bytes(answers)).map(Exchange::name))
                .contains(call);
    }

    @Test
    @Tag("ci")
    void aHundredCallsAreRepeatedInOneRoundTrip() throws Ungradable {
        try (IsolatedSubjects subjects = IsolatedSubjects.start();
                LoadedSubject subject = subjects.load(Sources.subject(Sources.doNothingAnd("")))) {
            RemoteMemberTest.member(subject);
            MembershipProtocol recorded = RemoteMemberTest.member(subject);
            IntStream.range(0, 100).forEach(call -> recorded.tick());
            assertThat(subject.roundTrips()).isEqualTo(102);

            assertThat(subject.instances().findNondeterminism()).isEmpty();

            assertThat(subject.roundTrips()).isEqualTo(103);
        }
    }
}
