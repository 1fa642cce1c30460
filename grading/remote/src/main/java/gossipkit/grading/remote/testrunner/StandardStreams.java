package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Replaces;
import java.io.InputStream;
import java.io.PrintStream;

/** Lets learners' tests in an imported lab replace the standard streams. {@link TestHost} restores them after a run. */
public final class StandardStreams {

    private StandardStreams() {}

    @Replaces("java/lang/System.setIn")
    public static void setIn(InputStream in) {
        System.setIn(in);
    }

    @Replaces("java/lang/System.setOut")
    public static void setOut(PrintStream out) {
        System.setOut(out);
    }

    @Replaces("java/lang/System.setErr")
    public static void setErr(PrintStream err) {
        System.setErr(err);
    }
}
