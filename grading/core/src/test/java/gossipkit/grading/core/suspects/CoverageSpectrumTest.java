package gossipkit.grading.core.suspects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.remote.host.Coverage;
import gossipkit.grading.remote.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CoverageSpectrumTest {

    /** Each probe is in the line after its number. */
    private static final List<Place> PLACES =
            IntStream.rangeClosed(1, 4).mapToObj(n -> new Place("A.java", n)).toList();

    @Test
    void whatAllFailingRunsAndFewPassingOnesReachComesFirst() {
        CoverageSpectrum spectrum = new CoverageSpectrum(PLACES, probes(0, 1, 2, 3));
        spectrum.addFailing(probes(0, 2, 3), true);
        List.of(probes(0, 2, 3), probes(0, 2), probes(0)).forEach(run -> spectrum.addPassing("a", run));

        assertThat(lines(spectrum)).containsExactly(4, 3, 1, 2);
    }

    @Test
    void aLineThatTheShownRunDoesNotExecuteIsNotListed() {
        CoverageSpectrum spectrum = new CoverageSpectrum(PLACES, probes(0));
        IntStream.range(0, 9).forEach(run -> spectrum.addFailing(probes(0, 1), true));
        spectrum.addPassing("a", probes(0));

        assertThat(lines(spectrum)).containsExactly(1);
    }

    @Test
    void aFailureWithAnotherCauseCountsLess() {
        CoverageSpectrum spectrum = new CoverageSpectrum(PLACES, probes(0, 1, 2));
        spectrum.addFailing(probes(1), false);
        spectrum.addFailing(probes(2), true);

        assertThat(lines(spectrum)).containsExactly(3, 2, 1);
    }

    @Test
    void manyPassingRunsOfOneCheckCountAsOne() {
        CoverageSpectrum spectrum = new CoverageSpectrum(PLACES, probes(0, 1));
        IntStream.range(0, 9).forEach(run -> spectrum.addPassing("a", probes(1)));
        List.of("b", "c").forEach(check -> spectrum.addPassing(check, probes(0)));

        assertThat(lines(spectrum)).containsExactly(2, 1);
    }

    @Test
    void probesThatDoNotExistAreIgnored() {
        CoverageSpectrum spectrum = new CoverageSpectrum(PLACES, probes(1, 4, 30_000));
        spectrum.addPassing("a", probes(0, 99));

        assertThat(lines(spectrum)).containsExactly(2);
    }

    @Test
    void anAnswerWithMoreProbesThanThereCanBeIsRefused() {
        byte[] answer = ByteBuffer.allocate(Integer.BYTES + 5_000).putInt(5_000).array();

        assertThatIOException().isThrownBy(() -> Coverage.read(new Decoder(answer)));
    }

    private static List<Integer> lines(CoverageSpectrum spectrum) {
        return spectrum.rank(any -> true).stream().map(Place::line).toList();
    }

    private static BitSet probes(int... numbers) {
        BitSet probes = new BitSet();
        IntStream.of(numbers).forEach(probes::set);
        return probes;
    }
}
