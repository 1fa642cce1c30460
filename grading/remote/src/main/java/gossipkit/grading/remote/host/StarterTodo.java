package gossipkit.grading.remote.host;

import java.util.regex.Pattern;

/** Recognises the TODO that marks an unwritten task in a starter: in a comment, or in the exception of a stub. */
public final class StarterTodo {

    /** A regular expression for a TODO. Its group is the task: {@code 3}, or {@code B4} for a bonus task. */
    public static final String MARK = "TODO (B?\\d{1,8})";

    private static final Pattern MARK_PATTERN = Pattern.compile(MARK);

    private StarterTodo() {}

    public static String markOf(String task) {
        return "TODO " + task;
    }

    /** Whether a stub threw the exception, which may be null. */
    public static boolean is(Throwable thrown) {
        return thrown != null
                && thrown.getClass() == UnsupportedOperationException.class
                && MARK_PATTERN.matcher(String.valueOf(thrown.getMessage())).find();
    }

    /** Whether stubs throw the exception with that simple name. */
    public static boolean isType(String name) {
        return name.equals(UnsupportedOperationException.class.getSimpleName());
    }

    /** Whether the code {@code new type(literal)} is a stub. A teacher's own starter may name no task. */
    public static boolean isStub(String type, String literal) {
        return isType(type) && literal.startsWith("\"TODO");
    }

    public static boolean isIn(String source, String task) {
        return Pattern.compile(markOf(task) + "\\b").matcher(source).find();
    }

    public static boolean isThrownIn(String source, String task) {
        return Pattern.compile("(?m)^\\h*throw new \\w+\\(\"" + markOf(task) + "\\b")
                .matcher(source)
                .find();
    }
}
