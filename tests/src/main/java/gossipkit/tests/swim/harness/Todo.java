package gossipkit.tests.swim.harness;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The exceptions that the starter throws where a task is not written. */
public final class Todo {

    private static final Pattern TODO = Pattern.compile("TODO (\\d{1,2})\\b");

    private Todo() {}

    /** The number of the task that the exception waits for; empty if it is no TODO. */
    public static OptionalInt taskOf(Throwable thrown) {
        Matcher todo = TODO.matcher(
                thrown instanceof UnsupportedOperationException ? String.valueOf(thrown.getMessage()) : "");
        return todo.find() ? OptionalInt.of(Integer.parseInt(todo.group(1))) : OptionalInt.empty();
    }

    /** Whether the exception waits for a later task than that one. */
    static boolean isAfter(int task, Throwable thrown) {
        return taskOf(thrown).stream().anyMatch(waiting -> waiting > task);
    }
}
