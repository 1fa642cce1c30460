package gossipkit.grading.core.sandbox;

import gossipkit.grading.remote.client.Recording;
import gossipkit.grading.remote.client.Recording.Exchange;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs some members again, one after another, in a process of their own. A member that answers otherwise than before
 * has an input that got past the gate: state shared with other members, a clock, the depth of the stack.
 */
final class SecondRun {

    /** All calls are known, so many go in one frame: as many as have about this much in requests and answers. */
    private static final int FRAME_BYTES = 1 << 16;

    private static final int CALL_BY_CALL = 0;

    private SecondRun() {}

    /**
     * What answered otherwise, in a sentence.
     *
     * @param hosts starts a process
     */
    static Optional<String> difference(Supplier<HostProcess> hosts, List<Recording> recordings) {
        try {
            return differentCall(hosts, frames(recordings, FRAME_BYTES));
        } catch (HostGone | ForbiddenCall once) {
            return differenceAtLast(hosts, recordings);
        }
    }

    /**
     * A process may be lost because of the machine, or because the calls of a frame share one time limit. So it counts
     * only if it happens again, with one call in each frame.
     */
    private static Optional<String> differenceAtLast(Supplier<HostProcess> hosts, List<Recording> recordings) {
        try {
            return differentCall(hosts, frames(recordings, CALL_BY_CALL));
        } catch (HostGone | ForbiddenCall again) {
            return Optional.of("not reproducible: repeated with the same arguments, " + again.getMessage());
        }
    }

    /** All calls in order. One that is larger than the limit has a frame to itself. */
    private static List<List<Exchange>> frames(List<Recording> recordings, int bytesMax) {
        List<List<Exchange>> frames = new ArrayList<>();
        int room = 0;
        for (Recording recording : recordings) {
            for (Exchange call : recording.exchanges()) {
                if (call.bytes() > room) {
                    frames.add(new ArrayList<>());
                    room = bytesMax;
                }
                frames.get(frames.size() - 1).add(call);
                room -= call.bytes();
            }
        }
        return frames;
    }

    private static Optional<String> differentCall(Supplier<HostProcess> hosts, List<List<Exchange>> frames) {
        try (HostProcess host = hosts.get()) {
            return frames.stream()
                    .flatMap(calls -> firstDifference(calls, answers(host, calls)).stream())
                    .findFirst()
                    .map(call -> "not reproducible: repeated with the same arguments, on a single member, "
                            + call.name() + " does something different; a member must depend only on its own"
                            + " calls, not on other members, a clock, or the size of the stack");
        }
    }

    private static byte[] answers(HostProcess host, List<Exchange> calls) {
        Encoder request = host.request();
        calls.forEach(call -> request.raw(call.request()));
        return host.exchange(calls.get(0)::name, Decoder::takeRest);
    }

    /** The first call whose recorded answer is not at its place. Bytes that are left over count against the last. */
    static Optional<Exchange> firstDifference(List<Exchange> calls, byte[] answers) {
        int start = 0;
        for (Exchange call : calls) {
            int end = start + call.answer().length;
            if (end > answers.length || !Arrays.equals(call.answer(), Arrays.copyOfRange(answers, start, end))) {
                return Optional.of(call);
            }
            start = end;
        }
        return start == answers.length ? Optional.empty() : Optional.of(calls.get(calls.size() - 1));
    }
}
