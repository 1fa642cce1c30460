package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.GraderFault;
import java.lang.reflect.InvocationHandler;

/**
 * Frees the objects of a property's earlier tries, since a thousand tries could fill the sandbox with correct objects.
 * It frees nothing once the property has used one object in two tries.
 */
public final class TryObjects {

    private static final int OBJECTS_KEPT = 50;

    private final LoadedSubject subject;
    private String check;
    private int currentTry;
    private int tryOfLastObject;
    private int firstKeptTry;
    private int kept;
    private boolean isShared;

    public TryObjects(LoadedSubject subject) {
        this.subject = subject;
    }

    /** A try of the check with that id has passed. */
    public void endTry(String id) {
        check = id;
        currentTry++;
    }

    /** Call this before each constructor. It waits for two tries, so that a shared object can show itself. */
    public void makeRoom() {
        if (!isShared && kept >= OBJECTS_KEPT && currentTry > Math.max(1, tryOfLastObject)) {
            subject.endRun();
            firstKeptTry = currentTry;
            kept = 0;
        }
        tryOfLastObject = currentTry;
        kept++;
    }

    /** Wraps a new object. Once that is freed, a call is a fault of the check, with and without a sandbox. */
    public InvocationHandler watch(InvocationHandler object) {
        int ownTry = currentTry;
        return (proxy, method, arguments) -> {
            if (ownTry < firstKeptTry) {
                throw new GraderFault("the check " + check + " calls an object of an earlier try, which the kit has"
                        + " freed: keep its answers instead, or call it in each try");
            }
            isShared |= ownTry != currentTry;
            return object.invoke(proxy, method, arguments);
        };
    }
}
