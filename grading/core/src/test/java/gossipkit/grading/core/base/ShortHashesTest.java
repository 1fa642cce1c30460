package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShortHashesTest {

    private static final String HASH = "4e08d3e5f1a2" + "0".repeat(44) + "010118db";

    @Test
    void ofALongHashBothEndsAreLeft() {
        assertThat(ShortHashes.in("root() -> " + HASH + ", and 2=" + HASH + "@7"))
                .isEqualTo("root() -> 4e08..18db, and 2=4e08..18db@7");
    }

    @Test
    void valuesAndWordsStayAsTheyAre() {
        String text = "0102030405060708090a0b " + "x".repeat(64) + " facade" + "z".repeat(30) + " " + HASH + "x";
        assertThat(ShortHashes.in(text)).isEqualTo(text);
    }
}
