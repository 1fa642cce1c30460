package gossipkit.grading.core.base;

/** A thread that does not keep the JVM running. */
public final class DaemonThread extends Thread {

    public DaemonThread(String name, Runnable work) {
        super(work, name);
        setDaemon(true);
    }
}
