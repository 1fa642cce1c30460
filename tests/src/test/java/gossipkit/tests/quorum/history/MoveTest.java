package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.ready;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.History;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MoveTest {

    private static History ofRows(Row... rows) {
        return new GroupSetup(Row.history(List.of(rows))).history();
    }

    private static Row setting(String type, int who, long value) {
        return new Row(type, who, 1, 1, value, 0, Credential.USUAL);
    }

    @Test
    void aRepetitionOfAnEarlierReleaseRepeatsTheNextRowOnly() {
        History old = ofRows(
                setting("GROUP", 7, 2),
                setting("EACH_SENDER", 1, 3),
                new Row("ECHO", 2, 1, 2, 0, 0, Credential.USUAL),
                new Row("READY", 5, 1, 2, 0, 0, Credential.USUAL));

        assertThat(old)
                .isEqualTo(Scene.of(new Size(7, 2), echo(2), echo(3), echo(4), ready(5))
                        .history());
    }

    @Test
    void thePayloadsOfEarlierReleasesKeepTheirMeaning() {
        List<Row> rows = Stream.of(1, 4, 17, -1, -3, -4, -7)
                .map(code -> new Row("ECHO", 2, 1, 2, 0, code, Credential.USUAL))
                .toList();

        assertThat(Row.history(rows))
                .containsExactlyElementsOf(Stream.of(
                                Payload.Y,
                                Payload.EMPTY,
                                Payload.BA,
                                Payload.FULL,
                                Payload.TOO_LARGE,
                                Payload.TOO_LARGE_IN_BYTES,
                                Payload.OWN_STORY)
                        .map(echo(2)::saying)
                        .toList());
    }

    @Test
    void aTamingChangesAllVotesForAPayloadAlike() {
        Message vote = echo(2).saying(Payload.NO_TEXT);
        List<Move> votes = List.of(vote, vote.from(3).fromEach(2), echo(1).saying(Payload.Y));

        assertThat(votes.stream().map(vote.tamings().get(0)))
                .containsExactly(echo(2), echo(3).fromEach(2), echo(1).saying(Payload.Y));
    }
}
