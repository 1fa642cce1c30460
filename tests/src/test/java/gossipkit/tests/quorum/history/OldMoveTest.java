package gossipkit.tests.quorum.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("deprecation")
class OldMoveTest {

    @ParameterizedTest
    @EnumSource
    void aMoveCanBeMadeAgainFromItsNumbers(Move.Type type) {
        Move move = Move.of(type, 7, 2, 3, 4, Payloads.TOO_LARGE, Credential.SHORT);

        assertThat(move.type()).isEqualTo(type);
        assertThat(Move.of(
                        move.type(),
                        move.who(),
                        move.to(),
                        move.origin(),
                        move.number(),
                        move.payloadNumber(),
                        move.credential()))
                .isEqualTo(move);
    }
}
