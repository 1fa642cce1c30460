package gossipkit.grading.remote.host;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A call has taken more steps than any call needs. An error and not an exception: no check may expect it. */
public final class EndlessCall extends Error {

    private static final long serialVersionUID = 1L;

    /** How the JVM tells of an error in a static initialiser when somebody needs the class again. */
    private static final Pattern EARLIER =
            Pattern.compile("Exception " + Pattern.quote(EndlessCall.class.getName()) + ": (.*) \\[in thread \".*\"]");

    private final boolean named;

    /** @param message which call went on without end, and with what */
    public EndlessCall(String message) {
        this(message, true);
    }

    private EndlessCall(String message, boolean named) {
        super(message, null, false, false);
        this.named = named;
    }

    /** One that was stopped with these words, in this process or another; {@link #of} says which call it was. */
    public static EndlessCall stopped(String how) {
        return new EndlessCall(how, false);
    }

    /** @param loop as for {@link Steps#count} */
    static EndlessCall at(int loop) {
        // A method that is just entered has no line yet: its caller has.
        StackTraceElement last = Arrays.stream(new Throwable().getStackTrace())
                .filter(frame -> !frame.getClassName().startsWith(Steps.class.getPackageName() + "."))
                .filter(frame -> loop > 0 || frame.getLineNumber() > 0 && frame.getModuleName() == null)
                .findFirst()
                .orElseThrow();
        return stopped(
                loop > 0
                        ? "went round the loop at " + last.getFileName() + ":" + loop + " ten million times"
                        : "entered methods ten million times, the last one from " + last.getFileName() + ":"
                                + last.getLineNumber());
    }

    /** The one that was thrown, or that made a class unusable when it was first needed; null if there is none. */
    public static EndlessCall in(Throwable thrown) {
        if (thrown instanceof EndlessCall endless) {
            return endless;
        }
        if (thrown instanceof NoClassDefFoundError
                && thrown.getCause() instanceof ExceptionInInitializerError earlier) {
            Matcher text = EARLIER.matcher(String.valueOf(earlier.getMessage()));
            return text.matches() ? stopped(text.group(1)) : null;
        }
        return null;
    }

    /** The same, of that call: {@code tick() of node2}. */
    public EndlessCall of(String call) {
        return named ? this : new EndlessCall(call + " " + getMessage());
    }
}
