package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.GraderFault;
import java.lang.reflect.InvocationHandler;

/** Frees the objects of a property's earlier tries, since a thousand tries could fill the sandbox with correct objects. */
public final class TryObjects {

    private static final int OBJECTS_KEPT = 50;

    private final LoadedSubject subject;
    private int currentTry;
    private int tryOfLastObject;
    private int firstKeptTry;
    private int kept;
    private boolean freedTooEarly;

    public TryObjects(LoadedSubject subject) {
        this.subject = subject;
    }

    /** A try has passed. Without this call, nothing is freed. */
    public void endTry() {
        currentTry++;
    }

    /** Call this before each constructor. */
    public void makeRoom() {
        if (kept >= OBJECTS_KEPT && currentTry > tryOfLastObject) {
            subject.endRun();
            firstKeptTry = currentTry;
            kept = 0;
        }
        tryOfLastObject = currentTry;
        kept++;
    }

    /** Whether the property has called a freed object, so that its result means nothing. */
    public boolean freedTooEarly() {
        return freedTooEarly;
    }

    /** Wraps a new object. Once that is freed, a call ends the property, with and without a sandbox. */
    public InvocationHandler watch(InvocationHandler object) {
        int ownTry = currentTry;
        return (proxy, method, arguments) -> {
            if (ownTry < firstKeptTry) {
                freedTooEarly = true;
                throw new GraderFault("a check has called an object that was freed");
            }
            return object.invoke(proxy, method, arguments);
        };
    }
}
