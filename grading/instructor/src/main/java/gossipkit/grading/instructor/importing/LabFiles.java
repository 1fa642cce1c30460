package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.submission.Relocation;
import gossipkit.grading.instructor.importing.ExerciseFolder.Source;
import gossipkit.tests.Checks;
import java.nio.file.Files;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The files of the lab that an exercise becomes. */
final class LabFiles {

    private static final int PASS_MARK = 50;
    private static final Pattern HEADING = Pattern.compile("(?m)^# +(.*\\S)");

    private final String lab;
    private final Exercise exercise;
    private final Relocation relocation;
    private final Api api;
    private final Optional<String> readme;

    LabFiles(String lab, Exercise exercise) {
        this.lab = lab;
        this.exercise = exercise;
        SortedMap<String, String> names = new TreeMap<>();
        Map<String, String> byFullName = new HashMap<>();
        exercise.vocabulary().forEach(type -> {
            names.put(type.name(), vocabulary() + "." + type.name());
            byFullName.put(type.type().getName(), names.get(type.name()));
        });
        this.relocation = new Relocation(exercise.packages(), names);
        this.api = new Api(exercise, name -> byFullName.getOrDefault(name, name));
        this.readme = Optional.of(exercise.folder().root().resolve("README.md"))
                .filter(Files::isRegularFile)
                .map(TextFile::read);
    }

    private String vocabulary() {
        return "gossipkit." + lab;
    }

    /** Whether the exercise came with instructions. */
    boolean hasReadme() {
        return readme.isPresent();
    }

    /**
     * The text of each, by its path in the lab's folder.
     *
     * @param leftOut the ids of the tests that are no checks
     */
    SortedMap<String, String> of(List<Task> tasks, Collection<String> leftOut) {
        SortedMap<String, String> files = new TreeMap<>();
        String name = exercise.reference().name();
        exercise.vocabulary()
                .forEach(type -> addMoved(
                        files, "exercise", vocabulary(), type, type.text().madePublic()));
        exercise.solution()
                .forEach(type -> addMoved(
                        files,
                        "solution",
                        "gossipkit.solution." + lab,
                        type,
                        type.text().madePublic()));
        exercise.tests().forEach(type -> addMoved(files, "tests", "gossipkit.tests." + lab, type, marked(type, tasks)));
        files.put(path("exercise", "gossipkit.exercise." + lab, name), api.starter("gossipkit.exercise." + lab, tasks));
        files.put(path("tests", "gossipkit.tests." + lab, name), api.standIn("gossipkit.tests." + lab));
        files.put(card(), card(tasks, leftOut));
        files.put(instructions(), instructions(tasks));
        return files;
    }

    String card() {
        return "tests/src/main/resources/gossipkit/tests/" + lab + "/lab.yaml";
    }

    String instructions() {
        return "exercise/" + lab + "/README.md";
    }

    String starter() {
        return path(
                "exercise", "gossipkit.exercise." + lab, exercise.reference().name());
    }

    String diff(String mutant) {
        return "mutants/src/main/resources/gossipkit/mutants/" + lab + "/" + mutant + ".diff";
    }

    private void addMoved(Map<String, String> files, String module, String packageName, Source type, String text) {
        files.put(path(module, packageName, type.name()), relocation.move(text, packageName));
    }

    private static String path(String module, String packageName, String type) {
        return module + "/src/main/java/" + packageName.replace('.', '/') + "/" + type + ".java";
    }

    private static String marked(Source test, List<Task> tasks) {
        int start = test.text().start(test.text().unit().getType(0));
        return test.text()
                .with(tasks.stream()
                        .filter(task -> task.test() == test)
                        .map(task -> new JavaText.Edit(
                                start, start, "@" + Checks.class.getName() + "(\"" + task.id() + "\") "))
                        .toList());
    }

    private String title() {
        return readme.map(HEADING::matcher)
                .filter(Matcher::find)
                .map(heading -> heading.group(1))
                .orElse(exercise.reference().name());
    }

    private String card(List<Task> tasks, Collection<String> leftOut) {
        String name = exercise.reference().name();
        return """
                # Written by "kit lab import". grading/docs/IMPORTING.md says what you can add.
                id: %1$s
                title: '%2$s'
                passMark: %3$d
                exercise:
                  class: %4$s
                  implements: %5$s
                  imported:
                    standIn: gossipkit.tests.%1$s.%4$s
                    # Learners may also hand in their class in these packages, or in none.
                    packages: %6$s
                    # Tests that do not count.
                    leftOut: %7$s
                  items:
                """.formatted(
                                lab,
                                title().replace("'", "''"),
                                PASS_MARK,
                                name,
                                vocabulary() + "." + exercise.labInterface().name(),
                                exercise.packages().stream()
                                        .filter(one -> !one.isEmpty())
                                        .toList(),
                                List.copyOf(leftOut))
                + tasks.stream()
                        .map(task -> "    " + task.id() + ":\n      category: Core\n      points: " + task.points(tasks)
                                + "\n")
                        .collect(Collectors.joining());
    }

    private String instructions(List<Task> tasks) {
        String name = exercise.reference().name();
        String type = exercise.labInterface().name();
        return readme.map(text -> text.replace("\r\n", "\n").strip()).orElse("# " + name)
                + """


                ## Your class

                Write the class [`%2$s`](../src/main/java/gossipkit/exercise/%1$s/%2$s.java). It implements
                [`%3$s`](../src/main/java/gossipkit/%1$s/%3$s.java). Replace each `TODO`, and keep the public constructors
                and methods. [This page](../docs/ALLOWED.md) lists what your class may use.

                To see your points, run `%4$s`.

                ## Marking

                The checks of a task share its points equally. To pass, you need %5$d points.

                | task | item | category | points |
                |---|---|---|---|
                """.formatted(lab, name, type, KitCommand.IN_FILES.line("grade", lab), PASS_MARK)
                + tasks.stream()
                        .map(task -> "| %d | `%s` | Core | %d |\n"
                                .formatted(tasks.indexOf(task) + 1, task.id(), task.points(tasks)))
                        .collect(Collectors.joining());
    }
}
