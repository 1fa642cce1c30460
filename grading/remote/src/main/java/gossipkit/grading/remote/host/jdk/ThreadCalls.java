package gossipkit.grading.remote.host.jdk;

/**
 * Stands in for the calls with which code looks at its thread. The grader's thread has another id and name in each run,
 * so a submission sees the thread "main" with the id 1 in its place. A teacher's test keeps the real thread, with that
 * name and id. A thread that a test has started stays as it is.
 */
public final class ThreadCalls {

    static final String MAIN_NAME = "main";

    private static final long MAIN_ID = 1;
    private static final Thread MAIN = new MainThread();

    private ThreadCalls() {}

    public static Thread currentThread() {
        Thread real = Thread.currentThread();
        return MemberJvm.current().testThread().orElse(real) == real ? MAIN : real;
    }

    public static boolean interrupted() {
        MemberJvm jvm = MemberJvm.current();
        if (jvm.testThread().isPresent()) {
            return Thread.interrupted();
        }
        return jvm.interruptStatus().getAndSet(false);
    }

    public static long threadId(Thread thread) {
        return thread == MAIN || thread == MemberJvm.current().testThread().orElse(MAIN) ? MAIN_ID : thread.threadId();
    }

    public static boolean isAlive(Thread thread) {
        return thread == MAIN || thread.isAlive();
    }

    /**
     * Never runs. All members share it, so each has its interrupt status in its {@link MemberJvm}. Only a teacher's test
     * shares the real status with the submission, to check how that handles an interrupt.
     */
    private static final class MainThread extends Thread {

        MainThread() {
            super(null, null, MAIN_NAME, 0, false);
            setDaemon(false);
            setPriority(NORM_PRIORITY);
        }

        @Override
        public void interrupt() {
            MemberJvm jvm = MemberJvm.current();
            jvm.testThread()
                    .ifPresentOrElse(
                            Thread::interrupt, () -> jvm.interruptStatus().set(true));
        }

        @Override
        public boolean isInterrupted() {
            MemberJvm jvm = MemberJvm.current();
            return jvm.testThread().map(Thread::isInterrupted).orElseGet(jvm.interruptStatus()::get);
        }

        @Override
        public State getState() {
            return State.RUNNABLE;
        }

        /** As in the JDK, the first frame is this method. */
        @Override
        public StackTraceElement[] getStackTrace() {
            return new Throwable().getStackTrace();
        }

        @Override
        public ClassLoader getContextClassLoader() {
            return Thread.currentThread().getContextClassLoader();
        }

        @Override
        public String toString() {
            return "Thread[#" + MAIN_ID + ",main," + NORM_PRIORITY + ",main]";
        }
    }
}
