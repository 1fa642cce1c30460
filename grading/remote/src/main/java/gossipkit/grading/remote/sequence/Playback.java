package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.host.Coverage;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;

/**
 * A call sequence with the reference's results, its coverage ({@code probes}) and its step count. It ends before the
 * first call that was impossible or was stopped.
 */
public record Playback(Sequence sequence, BitSet probes, long steps) {

    /** A run whose process crashed or hung. It counts as a very long run. */
    public static final Playback LOST = new Playback(new Sequence(List.of()), new BitSet(), Integer.MAX_VALUE);

    public static void write(Encoder to, Playback playback) {
        Sequence.write(to, playback.sequence);
        Coverage.write(to, playback.probes);
        to.i64(playback.steps);
    }

    public static Playback read(Decoder from) throws IOException {
        return new Playback(Sequence.read(from), Coverage.read(from), from.i64());
    }
}
