package gossipkit.sketch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import gossipkit.net.Bytes;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VocabularyTest {

    private static final Bytes CAKE = Bytes.utf8("cake");

    @Test
    void aHashIsTheBeginningOfSha256OverSaltAndItem() {
        assertThat(Hasher.plain().hash(0, CAKE)).hasToString("first 0xcf748e4cff38f4ed, second 0xa7f1b695e3dd4334");
        assertThat(Hasher.plain().hash(1, CAKE)).isEqualTo(new Hash(0xe307466a62cebefeL, 0xd94d3a88319cf6e0L));
    }

    @Test
    void aChosenItemKeepsItsHashWithEverySalt() {
        Map<Bytes, Hash> chosen = new HashMap<>(Map.of(CAKE, new Hash(1, 2)));
        Hasher hasher = new Hasher(chosen);
        chosen.clear();

        assertThat(hasher.hash(0, CAKE)).isEqualTo(hasher.hash(-7, CAKE)).isEqualTo(new Hash(1, 2));
        assertThat(hasher.hash(3, Bytes.of())).isEqualTo(Hasher.plain().hash(3, Bytes.of()));
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 1", "8, 32, 1", "9, 1, 2", "16777216, 1, 2097152"})
    void theBytesOfAShapeAreRoundedUp(int bits, int hashes, int bytes) {
        assertThat(new Shape(bits, hashes).bytes()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "16777217, 1", "2, 0", "2, 33"})
    void aShapeOutOfRangeIsRefused(int bits, int hashes) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Shape(bits, hashes));
    }

    @ParameterizedTest
    @CsvSource({"20, ffff, 3 bytes", "20, ffff0f00, 3 bytes", "20, 000010, after bit 19", "15, 0080, after bit 14"})
    void aContentThatDoesNotFitItsShapeIsRefused(int bits, String content, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Filter(new Shape(bits, 1), 0, Bytes.parse(content)))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"16, 3d, 4", "65536, 31, 16"})
    void registersTellTheirPrecision(int count, String highestRank, int precision) {
        assertThat(new Registers(Bytes.parse(highestRank.repeat(count))).precision())
                .isEqualTo(precision);
    }

    @ParameterizedTest
    @CsvSource({"0, 00", "8, 00", "48, 00", "131072, 00", "16, 3e", "32, 3d", "16, ff"})
    void registersOutOfRangeAreRefused(int count, String rank) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Registers(Bytes.parse(rank.repeat(count))));
    }

    @Test
    void settingsChangeOneThingAtATime() {
        SketchSettings defaults = SketchSettings.defaults();

        assertThat(defaults).isEqualTo(new SketchSettings(new Shape(9586, 7), 0, 10));
        assertThat(defaults.withShape(new Shape(2, 1)).withSalt(-1).withPrecision(16))
                .isEqualTo(new SketchSettings(new Shape(2, 1), -1, 16));
        assertThatIllegalArgumentException().isThrownBy(() -> defaults.withPrecision(3));
        assertThatIllegalArgumentException().isThrownBy(() -> defaults.withPrecision(17));
    }

    @Test
    void nullIsRefused() {
        assertThatNullPointerException().isThrownBy(() -> new Hasher(Collections.singletonMap(CAKE, null)));
        assertThatNullPointerException().isThrownBy(() -> Hasher.plain().hash(0, null));
        assertThatNullPointerException().isThrownBy(() -> new Filter(null, 0, CAKE));
        assertThatNullPointerException().isThrownBy(() -> new Registers(null));
        assertThatNullPointerException().isThrownBy(() -> new SketchSettings(null, 0, 4));
    }
}
