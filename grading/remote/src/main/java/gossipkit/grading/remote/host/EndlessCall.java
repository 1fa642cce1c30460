package gossipkit.grading.remote.host;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A call has taken more steps than any call needs, or was about to block. An error and not an exception: no check may
 * expect it.
 */
public final class EndlessCall extends Error {

    /** A limit cannot tell these two apart. */
    public static final String SLOW_OR_ENDLESS = "it is too slow, or it never ends";

    private static final long serialVersionUID = 1L;
    private static final String CUT_SHORT = "was cut short";
    private static final String AT_LIMIT = " steps and was stopped";

    /** How the JVM tells of an error in a static initialiser when somebody needs the class again. */
    private static final Pattern EARLIER =
            Pattern.compile("Exception " + Pattern.quote(EndlessCall.class.getName()) + ": (.*) \\[in thread \".*\"]");

    private final boolean named;

    /** @param message which call was stopped, and why */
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

    /** @param loop the line at which the loop begins; 0 for a method that is entered */
    static EndlessCall at(int loop, long budget) {
        return stopped(String.format(
                Locale.ROOT, "took more than %,d%s%s: %s", budget, AT_LIMIT, place(loop), SLOW_OR_ENDLESS));
    }

    /** A call that is stopped early, in one of the {@link KnownEndlessLoops}. */
    static EndlessCall againAt(int loop, long budget) {
        return stopped(String.format(
                Locale.ROOT,
                "was stopped early%s, where another call took more than %,d steps: %s",
                place(loop),
                budget,
                SLOW_OR_ENDLESS));
    }

    /** A call that {@link LongCallLimiter} has stopped. Which limit comes first depends on the machine, so none is named. */
    static EndlessCall tooLongAt(int loop) {
        return stopped("ran too long and was stopped" + place(loop) + ": " + SLOW_OR_ENDLESS);
    }

    /** A call that {@link LongCallLimiter} has stopped before any limit. */
    static EndlessCall cutShortAt(int loop) {
        return stopped(CUT_SHORT + place(loop) + ", where two earlier calls of this task ran too long");
    }

    /** Whether the call might still have ended within its limits. */
    public boolean isCutShort() {
        return getMessage().startsWith(CUT_SHORT);
    }

    /** Whether the call got all its steps. Only the message crosses a pipe, so that has to tell. */
    public boolean tookAllSteps() {
        return getMessage().contains(AT_LIMIT);
    }

    private static String place(int loop) {
        return SubmissionLine.running()
                .map(line -> loop > 0 ? " in the loop at " + line.file() + ":" + loop : " at " + line)
                .orElse("");
    }

    /** @param method the name of the method that would block */
    static EndlessCall waitingIn(String method) {
        return stopped(waits(" in " + method + "()"
                + SubmissionLine.running().map(line -> " at " + line).orElse("")));
    }

    /**
     * What a call does that has blocked, as the end of a sentence.
     *
     * @param where such as {@code " at Gate.java:12"}, or empty
     */
    public static String waits(String where) {
        return "waits" + where + ", and would wait for ever: your class has only one thread, so nothing can wake it up";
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
