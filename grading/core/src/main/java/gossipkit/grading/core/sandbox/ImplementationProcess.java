package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.client.Place;
import gossipkit.grading.remote.client.Recording;
import gossipkit.grading.remote.client.RemoteObject;
import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import gossipkit.grading.remote.host.Protocol;
import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;

/**
 * A process with an implementation in it that tests run against. Their calls are passed on as they are. Implementations
 * are the kit's own and can be trusted, so one process serves several, one after another.
 */
final class ImplementationProcess implements AutoCloseable {

    private static final Object[] NOBODY = {
        new MemberId("nobody"),
        new Address("nowhere", 1),
        GossipConfig.defaults(),
        null,
        InstantSource.fixed(Instant.EPOCH)
    };

    /** Then a process is replaced: there is a limit to what all of its calls may compute. */
    private static final long CALLS_MAX = 100_000;

    private final Queue<HostProcess> spare;
    private final HostProcess host;

    /**
     * Starts it, or takes a spare one.
     *
     * @param command starts a host
     * @param spare those that others have done with
     * @param implementation in disguise
     * @param secret rules its random streams; its first member is made to tell it that
     */
    ImplementationProcess(List<String> command, Queue<HostProcess> spare, CompiledSubject implementation, long secret) {
        this.spare = spare;
        Part part = implementation.lab().exercise();
        HostProcess used = spare.poll();
        if (used == null) {
            host = new HostProcess(Hosts.startedBy(command), implementation, part, new Budget());
        } else {
            host = used;
            host.loadInstead(implementation);
        }
        Object[] arguments = NOBODY.clone();
        arguments[3] = (RandomGenerator) () -> secret;
        new RemoteObject(new Place(host, 0, Recording.NONE), part.contract(), part.constructorCall(), arguments);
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
        if (host.isGone() || host.exchanges() > CALLS_MAX) {
            host.close();
        } else {
            spare.add(host);
        }
    }
}
