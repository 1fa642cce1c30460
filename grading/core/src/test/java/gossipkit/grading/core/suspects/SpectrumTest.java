package gossipkit.grading.core.suspects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.remote.host.Coverage;
import gossipkit.grading.remote.host.Decoder;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpectrumTest {

    /** Each probe is in the line after its number. */
    private final Spectrum spectrum = new Spectrum(
            IntStream.rangeClosed(1, 4).mapToObj(n -> new Place("A.java", n)).toList());

    @Test
    void whatAllFailingRunsAndFewPassingOnesReachComesFirst() {
        spectrum.addFailing(probes(0, 1, 2, 3));
        spectrum.addFailing(probes(0, 2, 3));
        List.of(probes(0, 2, 3), probes(0, 2), probes(0), probes(0)).forEach(spectrum::addPassing);

        assertThat(spectrum.rank(any -> true)).extracting(Place::line).containsExactly(4, 3, 2);
    }

    @Test
    void nothingStandsOutIfAllRunsDoTheSame() {
        spectrum.addFailing(probes(0, 1));
        IntStream.range(0, 9).forEach(run -> spectrum.addPassing(probes(0, 1, 2)));

        assertThat(spectrum.rank(any -> true)).isEmpty();
    }

    @Test
    void nothingStandsOutWithoutPassingRuns() {
        spectrum.addFailing(probes(0, 1));

        assertThat(spectrum.rank(any -> true)).isEmpty();
    }

    @Test
    void probesThatDoNotExistAreIgnored() {
        spectrum.addFailing(probes(1, 4, 30_000));
        IntStream.range(0, 9).forEach(run -> spectrum.addPassing(probes(0, 99)));

        assertThat(spectrum.rank(any -> true)).extracting(Place::line).containsExactly(2);
    }

    @Test
    void anAnswerWithMoreProbesThanThereCanBeIsRefused() {
        byte[] answer = ByteBuffer.allocate(Integer.BYTES + 5_000).putInt(5_000).array();

        assertThatIOException().isThrownBy(() -> Coverage.read(new Decoder(answer)));
    }

    private static BitSet probes(int... numbers) {
        BitSet probes = new BitSet();
        IntStream.of(numbers).forEach(probes::set);
        return probes;
    }
}
