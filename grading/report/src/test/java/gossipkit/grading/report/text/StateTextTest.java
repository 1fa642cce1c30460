package gossipkit.grading.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.result.StateTable;
import gossipkit.tests.Holdings;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateTextTest {

    @Test
    void whatDiffersComesFirstAndIsMarked() {
        Holdings holdings = Holdings.of(
                        "ann", Map.of("bus", "hot", "tea", "hot"), Map.of("bus", "hot", "soup", "cold", "tea", "cold"))
                .withNotes(Map.of("bus", "expires at 5000 ms"));

        assertThat(text(holdings, 100)).isEqualTo("""
                state              ann holds   should hold
                          ! tea    hot         cold
                          ! soup   -           cold
                            bus    hot         hot           expires at 5000 ms""");
    }

    @Test
    void aNarrowScreenGetsALineForEachSide() {
        Holdings holdings =
                Holdings.of("ann", Map.of("tea", "hot, known by two peers"), Map.of("tea", "cold, known by two peers"));

        assertThat(text(holdings, 60)).isEqualTo("""
                state     ann holds
                          ! tea: hot, known by two peers
                              should hold: cold, known by two peers""");
    }

    @Test
    void entriesThatSayTheSameShareALineAndTheRestIsCounted() {
        Map<String, String> held = new TreeMap<>();
        IntStream.range(0, 1_000).forEach(n -> held.put("r" + n, "hot"));
        Map<String, String> oneCold = new TreeMap<>(held);
        oneCold.put("r900", "cold");
        Map<String, String> allOther = new TreeMap<>(held);
        allOther.replaceAll((name, text) -> name);

        assertThat(text(Holdings.of("ann", held, oneCold), 100))
                .contains("! r900", "r0..r899, r901..r999")
                .hasLineCount(3);
        assertThat(text(Holdings.of("ann", held, allOther), 100)).endsWith("and 994 more, 994 of them wrong");
    }

    private static String text(Holdings holdings, int columns) {
        return String.join("\n", StateText.lines(StateTable.of(holdings).orElseThrow(), columns))
                .stripIndent();
    }
}
