package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.objects.CannotCross;
import gossipkit.grading.remote.objects.ObjectClient;
import gossipkit.grading.remote.objects.Port;
import gossipkit.grading.remote.objects.ThrownCopy;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Locale;
import java.util.function.BiConsumer;

/** Makes the calls of an imported lab's stand-in on the subject, during one run of one check. */
final class StandInCalls {

    private static final Method EXCHANGE = Port.class.getMethods()[0];

    private final LoadedSubject subject;
    private final Part part;
    private final Runnable progress;
    private final ObjectClient client;
    private final CallWords words;
    private InvocationHandler server;
    private int calls;

    /**
     * @param recorder null if nobody wants to know of the calls
     * @param progress told of each call
     */
    StandInCalls(LoadedSubject subject, RunRecorder recorder, Runnable progress) {
        this.subject = subject;
        this.part = subject.lab().exercise();
        this.progress = progress;
        Class<?> standIn = part.imported().orElseThrow().standIn();
        this.client = new ObjectClient(part.type(), standIn, this::exchange, this::begins);
        this.words = new CallWords(standIn, client::isRemote, recorder);
    }

    Object call(Object target, String signature, Object[] arguments) throws Throwable {
        return client.call(target, signature, arguments);
    }

    /** A try of a property begins. */
    void beginTry() {
        if (server != null) {
            client.mark();
        }
    }

    /** That try has ended with the subject still there. */
    void endTry() {
        if (server != null) {
            client.release();
        }
    }

    /** A try or a test is over: the next has its own limit, and names its objects anew. */
    void restart() {
        calls = 0;
        words.restart();
    }

    private byte[] exchange(String call, byte[] message) {
        progress.run();
        if (++calls > Limits.CALLS_OF_CHECK) {
            throw GuardedObject.stop(new EndlessCall(String.format(
                    Locale.ROOT,
                    "the test was stopped after %,d calls, the last in %s: a loop never ends, or calls the test's objects too often",
                    Limits.CALLS_OF_CHECK,
                    call)));
        }
        return GuardedObject.guarded(
                () -> {
                    server = server == null ? subject.instances().make(part.className()) : server;
                    return (byte[]) server.invoke(null, EXCHANGE, new Object[] {call, message});
                },
                () -> call + " of " + part.className(),
                subject.budget());
    }

    private BiConsumer<Object[], Throwable> begins(Object target, String method, Object[] arguments) {
        BiConsumer<Object[], Throwable> told = words.begins(target, method, arguments);
        return (result, thrown) -> {
            if (thrown instanceof CannotCross refused) {
                GuardedObject.stop(new GraderFault("in a call of " + method + ", " + refused.getMessage()));
            } else if (thrown != null && ThrownCopy.originalType(thrown).isPresent() && !method.equals("toString")) {
                // A test engine calls toString for its own messages, and does without it.
                String name = method.equals("new") ? "new " + part.className() : method;
                GuardedObject.threw(thrown, () -> name + (arguments.length == 0 ? "()" : "(...)"));
            }
            told.accept(result, thrown);
        };
    }
}
