package gossipkit.grading.report.text;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Todo;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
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
        return of(checks).entrySet().stream().map(OpenTodos::line).toList();
    }

    private static String line(Map.Entry<String, Long> todo) {
        return "    " + todo.getKey() + "  stops " + todo.getValue() + (todo.getValue() == 1 ? " check" : " checks");
    }

    private static String tasksStoppedAt(String todo, GradeReport report, Predicate<Item> current) {
        List<String> tasks = report.allItems().stream()
                .filter(task -> current.test(task.item()))
                .filter(task -> of(task.failures()).containsKey(todo))
                .map(task -> task.item().task())
                .toList();
        return report.allItems().size() == 1
                ? ""
                : (tasks.size() == 1 ? " of task " : " of tasks ") + String.join(", ", tasks);
    }

    /** The TODOs of a report with a heading, and the task to go on with. Either may be missing. */
    public static String text(GradeReport report, Paint paint) {
        return text(report, task -> true, paint);
    }

    /** The same for a report whose other tasks were graded before an edit, so that their TODOs may have gone or moved. */
    public static String text(GradeReport report, Predicate<Item> current, Paint paint) {
        String todos = list(report, current, paint);
        String next = report.diagnosis()
                .nextTask()
                .map(ItemReport::item)
                .filter(current.negate())
                .map(task -> nextLine(Result.nameOf(task), paint))
                .orElseGet(() -> next(report, paint));
        return todos + (todos.isEmpty() && !next.isEmpty() ? "\n" : "") + next;
    }

    static String list(GradeReport report, Paint paint) {
        return list(report, task -> true, paint);
    }

    private static String list(GradeReport report, Predicate<Item> current, Paint paint) {
        List<CheckReport> failures = report.allFailures().stream()
                .filter(check -> current.test(report.taskOf(check)))
                .toList();
        boolean isWhole = report.allItems().stream().map(ItemReport::item).allMatch(current);
        String scope = isWhole ? "the checks stop" : "the checks stop (only tasks graded since this save)";
        String lines = of(failures).entrySet().stream()
                .map(todo -> line(todo) + tasksStoppedAt(todo.getKey(), report, current) + "\n")
                .collect(Collectors.joining());
        return lines.isEmpty() ? "" : "\n  " + paint.strong("Not written yet") + ": where " + scope + "\n" + lines;
    }

    static String next(GradeReport report, Paint paint) {
        return Result.next(report).map(task -> nextLine(task, paint)).orElse("");
    }

    private static String nextLine(String task, Paint paint) {
        return "  Next: " + paint.strong(task) + "\n";
    }

    /** The first of the chosen TODOs at which a check of that task stops. */
    static Optional<String> first(ItemReport task, Predicate<Todo> chosen) {
        return inOrder(task.failures()).stream().filter(chosen).map(Todo::text).findFirst();
    }
}
