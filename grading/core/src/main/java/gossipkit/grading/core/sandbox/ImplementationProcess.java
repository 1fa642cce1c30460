package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import gossipkit.grading.remote.host.Protocol;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;

/**
 * A process with an implementation in it that tests run against. Their calls are passed on as they are. Implementations
 * are the kit's own and can be trusted, so one process serves several, one after another.
 */
final class ImplementationProcess implements AutoCloseable {

    /** Then a process is not used again: there is a limit to what all of its calls may compute. */
    private static final Duration AGE_MAX = Duration.ofSeconds(10);

    private final Queue<HostProcess> spare;
    private final HostProcess host;

    /**
     * Starts it, or takes a spare one.
     *
     * @param command starts a disguised host
     * @param spare those that others have done with
     * @param secret rules its random streams
     */
    ImplementationProcess(List<String> command, Queue<HostProcess> spare, CompiledSubject implementation, long secret) {
        this.spare = spare;
        HostProcess used = spare.poll();
        if (used == null) {
            Part part = implementation.lab().exercise();
            host = new HostProcess(
                    Hosts.startedBy(command), implementation, part, new Budget(), OptionalLong.of(secret));
        } else {
            host = used;
            host.loadInstead(implementation, secret);
        }
    }

    /**
     * Makes a call.
     *
     * @param call not read yet, and not to be believed
     * @param answer where its result goes
     * @throws HostGone if there is no result
     */
    void answer(Decoder call, Encoder answer) {
        host.request().raw(call.takeRest());
        answer.raw(host.exchange(() -> "a call", ImplementationProcess::result));
    }

    /** A call that does not end would tell by where it was stopped whose it is. */
    private static byte[] result(Decoder answer) {
        byte[] result = answer.takeRest();
        if (result[0] == Protocol.ENDLESS) {
            throw new HostGone(HostGone.Reason.TIMED_OUT, "a call did not end");
        }
        return result;
    }

    @Override
    public void close() {
        if (host.isGone() || host.age().compareTo(AGE_MAX) > 0) {
            host.close();
        } else {
            spare.add(host);
        }
    }
}
