package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.remote.host.StarterTodo;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Something that is not written yet, at which the class threw.
 *
 * @param task the number of its task: {@code 3}, or {@code B4} for one of the bonus
 * @param text {@code TODO 3 (GossipProtocol.java:87)}, safe to print
 */
public record Todo(String task, String text) {

    /** By number, those of the bonus last. */
    public static final Comparator<Todo> IN_ORDER = Comparator.comparing((Todo todo) -> todo.task.startsWith("B"))
            .thenComparingInt(todo -> Integer.parseInt(todo.task.replace("B", "")));

    private static final Pattern TODO = Pattern.compile(StarterTodo.MARK + "\\b.{0,100}");

    /** Makes the text safe to print. */
    public Todo {
        text = Harmless.block(text);
    }

    /** The one that an exception names, if it names one. */
    public static Optional<Todo> in(String thrown) {
        Matcher todo = TODO.matcher(thrown);
        return todo.find() ? Optional.of(new Todo(todo.group(1), todo.group())) : Optional.empty();
    }

    /** Whether it belongs to that task. */
    public boolean isOf(Item item) {
        return task.equals(item.task());
    }
}
