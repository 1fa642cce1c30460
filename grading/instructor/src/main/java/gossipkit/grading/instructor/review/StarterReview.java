package gossipkit.grading.instructor.review;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.remote.host.StarterTodo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Checks for {@code kit verify} that the starter has a TODO for each task, and that its placeholder exceptions name
 * their task and method. Reports rely on both.
 */
final class StarterReview {

    private static final Pattern TODO = Pattern.compile("// " + StarterTodo.MARK + ": ");
    private static final Pattern PLACEHOLDER_MESSAGE = Pattern.compile("\"" + StarterTodo.MARK + ": (\\w+)\"");
    private static final Pattern METHOD = Pattern.compile("(?s)@Override\\s+public [^(]*?(\\w+)\\(.*?\n    }\n");

    private StarterReview() {}

    static Finding review(KitFolder kit, Lab lab) {
        List<Flaw> flaws = new ArrayList<>();
        for (Part part : lab.parts()) {
            LabFileText starter = LabFileText.read(kit.exercise(lab).resolve(part.file()));
            flaws.addAll(starter.exists() ? flawsOf(starter, part) : List.of(starter.flaw("this file is missing")));
        }
        return Finding.of("the starter has a TODO for each task", lab.items().size() + " tasks", flaws);
    }

    private static List<Flaw> flawsOf(LabFileText starter, Part part) {
        List<Flaw> flaws = new ArrayList<>();
        List<String> tasks = part.items().stream().map(Item::task).toList();
        for (Item item : part.items()) {
            if (!starter.text().contains(todoComment(item.task()))) {
                flaws.add(
                        starter.flaw("the task " + item.id() + " needs a comment " + todoComment(item.task()) + "..."));
            }
        }
        for (MatchResult todo : starter.matches(TODO)) {
            if (!tasks.contains(todo.group(1))) {
                flaws.add(starter.flawAt(todo.start(), "lab.yaml has no task " + todo.group(1)));
            }
        }
        for (MatchResult method : starter.matches(METHOD)) {
            PLACEHOLDER_MESSAGE
                    .matcher(method.group())
                    .results()
                    .forEach(thrown -> problemOf(method, thrown)
                            .ifPresent(what -> flaws.add(starter.flawAt(method.start() + thrown.start(), what))));
        }
        return flaws;
    }

    private static Optional<String> problemOf(MatchResult method, MatchResult thrown) {
        String task = thrown.group(1);
        if (!thrown.group(2).equals(method.group(1))) {
            return Optional.of("name this method: \"TODO " + task + ": " + method.group(1) + "\"");
        }
        return method.group().contains(todoComment(task))
                ? Optional.empty()
                : Optional.of("this method needs a comment " + todoComment(task) + "...");
    }

    private static String todoComment(String task) {
        return "// " + StarterTodo.markOf(task) + ": ";
    }
}
