package gossipkit.grading.importer.suggest;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.remote.sequence.OutputLeniency;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the outputs, {@code _} is a blank and {@code /} ends a line. */
class IgnoredOutputTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            toString() /* trim() */             | _A__b/c/
            equals("trim()")                    | _A__b/c/
            replace("\\r\\n", "\\n")            | _A__b/c/
            replace("\\r", "")                  | _A__b/c/
            trim()                              | A__b/c
            replace("\\n", "")                  | _A__bc
            replace(" ", "")                    | Ab/c/
            replaceAll("\\\\s+", "")            | Abc
            replaceAll("\\\\s+", " ")           | _A_b_c_
            split("\\\\s+")                     | A_b_c
            isEqualToNormalizingWhitespace("x") | A_b_c
            strip().equalsIgnoreCase("x")       | a__b/c
            """)
    void outputIsComparedAsLenientlyAsByTheLabsTests(String call, String compared) {
        List<OutputLeniency> ignored = IgnoredOutput.in(List.of("output." + call + ";"));

        assertThat(OutputLeniency.apply(ignored, " A  b \nc\t\n"))
                .isEqualTo(compared.replace('_', ' ').replace('/', '\n'));
    }
}
