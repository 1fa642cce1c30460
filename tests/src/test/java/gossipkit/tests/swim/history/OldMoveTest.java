package gossipkit.tests.swim.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("deprecation")
class OldMoveTest {

    @ParameterizedTest
    @EnumSource
    void aMoveCanBeMadeAgainFromItsNumbers(Move.Kind kind) {
        Move move = Move.of(kind, 2, 1, 1);

        assertThat(move.kind()).isEqualTo(kind);
        assertThat(Move.of(move.kind(), move.who(), move.what(), move.number())).isEqualTo(move);
    }
}
