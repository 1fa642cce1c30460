package gossipkit.grading.remote.client;

import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import java.util.function.Supplier;

/** The way to the process that members live in: a frame of calls goes there, a frame of results comes back. */
public interface Pipe {

    /** An empty frame of calls, to be filled for {@link #exchange}. */
    Encoder request();

    /**
     * Sends the frame of {@link #request()}, and waits for the answer.
     *
     * @param call what it is, in words, for when it does not return: {@code tick() of node2}
     */
    <T> T exchange(Supplier<String> call, Decoder.Reader<T> results);

    /** How many frames have been answered. */
    long exchanges();
}
