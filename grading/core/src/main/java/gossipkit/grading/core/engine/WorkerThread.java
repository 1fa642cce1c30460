package gossipkit.grading.core.engine;

import gossipkit.grading.core.sandbox.SubjectThread;
import gossipkit.grading.remote.host.AbandonableThread;

/** A thread that runs the subject. */
public final class WorkerThread extends AbandonableThread implements SubjectThread {

    WorkerThread(Runnable work) {
        super(work, "subject");
        setDaemon(true);
        setContextClassLoader(WorkerThread.class.getClassLoader());
    }

    /** Ends the current thread's work if it was abandoned: should it wake up, it must not meddle with later checks. */
    public static void requireNotAbandoned() {
        if (isCurrentAbandoned()) {
            throw new Abandoned();
        }
    }

    private static final class Abandoned extends Error {

        private static final long serialVersionUID = 1L;

        Abandoned() {
            super("this run was abandoned", null, false, false);
        }
    }
}
