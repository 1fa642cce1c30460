package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.GraderFault;
import java.lang.reflect.InvocationHandler;

/**
 * Frees the subject's objects from a property's earlier tries (runs with one generated input each). Otherwise even
 * correct code could run out of memory in 1,000 tries.
 */
public final class TryObjectReleaser {

    private static final int OBJECTS_KEPT = 50;

    private final LoadedSubject subject;
    private int currentTry;
    private int tryOfLastObject;
    private int firstKeptTry;
    private int keptCount;
    private boolean freedTooEarly;

    public TryObjectReleaser(LoadedSubject subject) {
        this.subject = subject;
    }

    /** Call this after each try that passes, so that its objects can be freed. */
    public void endTry() {
        currentTry++;
    }

    /** Call this before each constructor. At the start of a try, it frees all objects if there are too many. */
    public void makeRoom() {
        if (keptCount >= OBJECTS_KEPT && currentTry > tryOfLastObject) {
            subject.endRun();
            firstKeptTry = currentTry;
            keptCount = 0;
        }
        tryOfLastObject = currentTry;
        keptCount++;
    }

    /** Whether the property has called a freed object, so that its result means nothing. */
    public boolean freedTooEarly() {
        return freedTooEarly;
    }

    /** Wraps a new object so that a call throws once the object is freed, with or without a sandbox. */
    public InvocationHandler watch(InvocationHandler object) {
        int tryOfCreation = currentTry;
        return (proxy, method, arguments) -> {
            if (tryOfCreation < firstKeptTry) {
                freedTooEarly = true;
                throw new GraderFault("a check has called an object that was freed");
            }
            return object.invoke(proxy, method, arguments);
        };
    }
}
