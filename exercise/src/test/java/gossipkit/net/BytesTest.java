package gossipkit.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class BytesTest {

    @Test
    void whatGoesInComesOut() {
        Bytes bytes = Bytes.of((byte) 0, (byte) -1);
        assertThat(bytes).hasToString("00ff").isEqualTo(Bytes.parse("00ff"));
        assertThat(bytes.toArray()).containsExactly(0, -1);
        assertThat(bytes.size()).isEqualTo(2);
        assertThat(Bytes.utf8("\u00e9").size()).isEqualTo(2);
        assertThat(Bytes.of().size()).isZero();
    }

    @Test
    void everyByteComesOutAsItWentIn() {
        for (int value = Byte.MIN_VALUE; value <= Byte.MAX_VALUE; value++) {
            assertThat(Bytes.of((byte) value, (byte) ~value).toArray()).containsExactly(value, ~value);
        }
    }

    @Test
    void nobodyCanChangeThem() {
        byte[] given = {1};
        Bytes bytes = Bytes.of(given);
        given[0] = 2;
        bytes.toArray()[0] = 3;
        assertThat(bytes).hasToString("01");
    }

    @Test
    void theyAreOrderedLikeUnsignedBytesAndTheShorterComesFirst() {
        List<Bytes> ordered =
                List.of(Bytes.of(), Bytes.parse("00"), Bytes.parse("0000"), Bytes.parse("7f"), Bytes.parse("80"));
        assertThat(ordered).isSorted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0g", "FF", " 00", "0x00"})
    void whatIsNotHexadecimalIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Bytes.parse(text));
    }

    @Test
    void onlySixteenCharactersAreDigits() {
        StringBuilder accepted = new StringBuilder();
        // Past 255, the low byte of some characters is that of a digit.
        for (char character = 0; character < 512; character++) {
            String text = "0" + character;
            if (catchThrowable(() -> Bytes.parse(text)) == null) {
                accepted.append(character);
            }
        }
        assertThat(accepted).hasToString("0123456789abcdef");
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"0", "0g", "\u00e90", "\uff10\uff10", "\ud83d\ude00"})
    void malformedTextGetsTheErrorOfTheJdksParser(String text) {
        Throwable expected = catchThrowable(() -> HexFormat.of().parseHex(text));
        assertThat(catchThrowable(() -> Bytes.parse(text)))
                .hasSameClassAs(expected)
                .hasMessage(expected.getMessage());
    }

    @Test
    void nullIsRefused() {
        assertThatNullPointerException().isThrownBy(() -> Bytes.parse(null));
    }
}
