package gossipkit.grading.report.text;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Todo;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What is not written yet: the TODOs that checks stop at. */
public final class OpenTodos {

    private OpenTodos() {}

    /** Each TODO in order, {@code TODO 3 (GossipProtocol.java:87)}, with the number of checks that stop there. */
    public static Map<String, Long> of(Collection<CheckReport> checks) {
        return inOrder(checks).stream()
                .collect(Collectors.groupingBy(Todo::text, LinkedHashMap::new, Collectors.counting()));
    }

    private static List<Todo> inOrder(Collection<CheckReport> checks) {
        return checks.stream()
                .flatMap(check -> check.todo().stream())
                .sorted(Todo.IN_ORDER)
                .toList();
    }

    /** The same, a line each. */
    public static List<String> lines(Collection<CheckReport> checks) {
        return of(checks).entrySet().stream()
                .map(todo -> "    " + todo.getKey() + "  stops " + todo.getValue()
                        + (todo.getValue() == 1 ? " check" : " checks"))
                .toList();
    }

    /** The same with a heading, and the task to go on with; empty if none is left. */
    public static String text(Lab lab, List<ItemReport> items, Paint paint) {
        List<String> lines = lines(ItemReport.failures(items));
        return lines.isEmpty()
                ? ""
                : "\n  " + paint.strong("Not written yet") + ": where the checks stop\n" + String.join("\n", lines)
                        + nextLine(next(lab, items), paint);
    }

    static String nextLine(String next, Paint paint) {
        return "\n  Next: " + paint.strong(next) + "\n";
    }

    /** The next task after a single one that is done, where no check stops at a TODO that could show the way. */
    static Optional<Item> afterDoneTask(GradeReport report) {
        boolean done = Result.isOfOneTask(report) && Result.isSuccess(report);
        return done ? afterAll(report.lab(), report.items(), List.of()) : Optional.empty();
    }

    /**
     * The next task in the order of the instructions: its TODO, or its name if no check got as far as that. To be asked
     * only if there is a TODO.
     */
    public static String next(Lab lab, List<ItemReport> items) {
        List<Todo> todos = inOrder(ItemReport.failures(items));
        return items.stream()
                .filter(ItemReport::hasOwnFailure)
                .map(ItemReport::item)
                .findFirst()
                .or(() -> afterAll(lab, items, todos))
                .map(task -> named(task, todos))
                .orElseGet(() -> todos.get(0).text());
    }

    /** Where the graded items only wait for others: the task after them, or an earlier one that they wait for. */
    private static Optional<Item> afterAll(Lab lab, List<ItemReport> items, List<Todo> todos) {
        List<Item> all = lab.items();
        int after = all.indexOf(items.get(items.size() - 1).item()) + 1;
        return all.stream()
                .limit(after + 1L)
                .filter(item -> all.indexOf(item) == after || todos.stream().anyMatch(todo -> todo.isOf(item)))
                .findFirst();
    }

    private static String named(Item task, List<Todo> todos) {
        return todos.stream()
                .filter(todo -> todo.isOf(task))
                .map(Todo::text)
                .findFirst()
                .orElse(nameOf(task));
    }

    static String nameOf(Item task) {
        return "task " + task.task() + ", " + task.id();
    }
}
