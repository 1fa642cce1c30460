package gossipkit.grading.core.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.tests.seal.harness.Move;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowHistoryTest {

    private interface Check {
        void play(List<Move> moves);
    }

    private static final Method CHECK = Check.class.getDeclaredMethods()[0];

    @Test
    void rowsOfEarlierReleasesBecomeSteps() {
        assertThat(SampleJson.read("[[[\"WINDOW\",0,4],[\"COPY\",0,0]]]", CHECK))
                .containsExactly(List.of(new Move.Window(4), new Move.Copy()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[[[\"DANCE\",0,4]]]", "[[[\"AGE\",0,4000]]]", "[[[\"WINDOW\",0,4],[\"Copy\"]]]", "[[7]]"})
    void aRowThatNoReleaseWroteDoesNotFit(String sample) {
        assertThatThrownBy(() -> SampleJson.read(sample, CHECK)).isInstanceOf(UsageError.class);
    }
}
