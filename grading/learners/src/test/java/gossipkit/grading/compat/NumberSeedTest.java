package gossipkit.grading.compat;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Seed;
import org.junit.jupiter.api.Test;

class NumberSeedTest {

    @Test
    void theNumberItselfIsTheSeedAndStaysHidden() {
        Seed seed = NumberSeed.seedOf(NumberSeed.secretOf("-4711").orElseThrow());

        assertThat(seed.value()).isEqualTo(-4711);
        assertThat(seed.told()).isEmpty();
        assertThat(seed).isEqualTo(NumberSeed.of(-4711));
    }

    @Test
    void aSecretOfDigitsInAFileKeepsItsSeed() {
        assertThat(NumberSeed.seedOf("1234567890123456")).isEqualTo(Seed.hidden("1234567890123456"));
    }

    @Test
    void onlyALongIsANumber() {
        assertThat(NumberSeed.secretOf("9223372036854775808")).isEmpty();
        assertThat(NumberSeed.secretOf("7.txt")).isEmpty();
    }
}
