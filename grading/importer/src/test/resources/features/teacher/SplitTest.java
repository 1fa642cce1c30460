package post;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@org.junit.jupiter.params.ParameterizedClass
@org.junit.jupiter.params.provider.MethodSource("weights")
class SplitTest {
    @org.junit.jupiter.params.Parameter int kilos;

    static IntStream weights() { return IntStream.of(1, 2); }

    @Test void shown() { Weights.check(kilos); }
    @Test void secret() { Weights.check(weights().sum()); }
}
