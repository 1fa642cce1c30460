package gossipkit.grading.core.sandbox;

import gossipkit.grading.remote.client.Recording;
import gossipkit.grading.remote.client.Recording.Exchange;
import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import gossipkit.grading.remote.host.ForbiddenCall;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs some members again, one after another, in a process of their own. A member that answers otherwise than before
 * has an input that got past the gate: state shared with other members, a clock, the depth of the stack.
 */
final class SecondRun {

    private SecondRun() {}

    /**
     * What answered otherwise, in a sentence.
     *
     * @param hosts starts a process
     */
    static Optional<String> difference(Supplier<HostProcess> hosts, List<Recording> recordings) {
        try {
            return differentCall(hosts, recordings);
        } catch (HostGone | ForbiddenCall once) {
            return differenceAtLast(hosts, recordings);
        }
    }

    /** A call that had returned in the first run may fail to for a reason of the machine's; not twice. */
    private static Optional<String> differenceAtLast(Supplier<HostProcess> hosts, List<Recording> recordings) {
        try {
            return differentCall(hosts, recordings);
        } catch (HostGone | ForbiddenCall again) {
            return Optional.of("not reproducible: repeated with the same arguments, " + again.getMessage());
        }
    }

    private static Optional<String> differentCall(Supplier<HostProcess> hosts, List<Recording> recordings) {
        try (HostProcess host = hosts.get()) {
            return recordings.stream()
                    .flatMap(recording -> firstDifference(host, recording).stream())
                    .findFirst()
                    .map(call -> "not reproducible: repeated with the same arguments, on a single member, "
                            + call + " does something different; a member must depend only on its own"
                            + " calls, not on other members, a clock, or the size of the stack");
        }
    }

    private static Optional<String> firstDifference(HostProcess host, Recording recording) {
        return recording.exchanges().stream()
                .filter(exchange -> !Arrays.equals(exchange.answer(), answer(host, exchange)))
                .findFirst()
                .map(Exchange::name);
    }

    private static byte[] answer(HostProcess host, Exchange exchange) {
        Encoder request = host.request();
        request.raw(exchange.request());
        return host.exchange(exchange::name, Decoder::takeRest);
    }
}
