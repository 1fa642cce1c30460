package gossipkit.grading.core.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepJsonFormatTest {

    private sealed interface Step {}

    private record Tick() implements Step {}

    private record Claim(int peer, List<Step> then) implements Step {}

    private interface Check {
        void play(List<Step> steps);
    }

    private static final Method CHECK = Check.class.getDeclaredMethods()[0];

    @Test
    void stepsAreWrittenWithTheirNamesAndReadAgain() {
        List<Object> sample = List.of(List.of(new Tick(), new Claim(2, List.of(new Tick()))));

        assertThat(SampleJson.write(sample)).isEqualTo("[[[\"Tick\"],[\"Claim\",2,[[\"Tick\"]]]]]");
        assertThat(SampleJson.read(SampleJson.write(sample), CHECK)).isEqualTo(sample);
    }

    @Test
    void aStepOfAnotherNameDoesNotFit() {
        assertThatThrownBy(() -> SampleJson.read("[[[\"TICK\",0]]]", CHECK)).isInstanceOf(UsageError.class);
        assertThatThrownBy(() -> SampleJson.read("[[[\"Tick\"],[\"Tock\"]]]", CHECK))
                .isInstanceOf(UsageError.class);
    }

    @Test
    void aStepWithOtherPartsDoesNotFit() {
        assertThatThrownBy(() -> SampleJson.read("[[[\"Claim\",2]]]", CHECK)).isInstanceOf(UsageError.class);
    }
}
