package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.instructor.importing.Exercise.Role;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The {@code lab.yaml} and the instructions of an imported lab. */
record LabFiles(String lab, Exercise exercise, List<Task> tasks, LabTrial.Result trial) {
    private static final Pattern HEADING = Pattern.compile("(?m)^# +(?!Instructions)(.*\\S)");

    String resourcePath(String name) {
        return "tests/src/main/resources/gossipkit/tests/" + lab + "/" + name;
    }

    String instructionsPath() {
        return "exercise/" + lab + "/README.md";
    }

    /** The points that the starter gets. */
    double starterScore() {
        return tasks.stream()
                .mapToDouble(task -> (double) task.points(tasks)
                        * task.count(trial.passedByStarter())
                        / Math.max(1, task.count(trial.checks())))
                .sum();
    }

    /** Half of the points, unless the starter gets these: then half of the rest too. */
    int passMark() {
        int half = Task.POINTS / 2;
        return Math.round(starterScore()) < half ? half : half + (int) Math.ceil(starterScore() / 2);
    }

    String card() {
        Source main = exercise.mainClass();
        String title = exercise.folder()
                .readme()
                .map(HEADING::matcher)
                .filter(Matcher::find)
                .map(heading -> heading.group(1))
                .orElse(main.name());
        return """
                # Written by "kit lab import". grading/docs/IMPORTING.md says what you can add.
                id: %s
                title: '%s'
                passMark: %d
                exercise:
                  class: %s
                  imported:
                    classes: %s
                    given: %s%s
                    # Learners may also hand in their classes in these packages, or in none.
                    packages: %s
                    # Tests that do not count.
                    leftOut: %s
                    # Multiplies the limits of steps and calls.
                    limitFactor: %d
                  items:
                """.formatted(
                                lab,
                                title.replace("'", "''"),
                                passMark(),
                                main.name(),
                                names(Role.LEARNERS),
                                names(Role.GIVEN),
                                main.packageName().isEmpty() ? "" : "\n    runsIn: " + main.packageName(),
                                LabSources.packages(exercise),
                                trial.leftOut().keySet(),
                                trial.limitFactor())
                + tasks.stream()
                        .map(task -> "    " + task.id() + ":\n      category: Core\n      points: " + task.points(tasks)
                                + "\n")
                        .collect(Collectors.joining());
    }

    private List<String> names(Role role) {
        return exercise.with(role).stream().map(Source::name).toList();
    }

    String instructions() {
        String given = names(Role.GIVEN).isEmpty()
                ? ""
                : "\nDo not change `" + String.join("`, `", names(Role.GIVEN)) + "`: the grader uses its own copy.";
        return exercise.folder()
                        .readme()
                        .orElse("# " + exercise.mainClass().name())
                        .strip()
                + """


                ## Your classes

                Write `%s` in [this folder](../src/main/java/gossipkit/exercise/%s).
                Keep the declarations of the starter, since the tests use them.%s
                [This page](../docs/ALLOWED.md) lists what your code may use. In this lab it may also use `System.in`,
                random numbers and the clock. To see your points, run `%s`.

                ## Marking

                The checks of a task share its points equally. To pass, you need %d points.

                | task | name | category | points |
                |---|---|---|---|
                """.formatted(
                                String.join("`, `", names(Role.LEARNERS)),
                                lab,
                                given,
                                KitCommand.IN_FILES.line("grade", lab),
                                passMark())
                + tasks.stream()
                        .map(task -> "| %d | `%s` | Core | %d |\n"
                                .formatted(tasks.indexOf(task) + 1, task.id(), task.points(tasks)))
                        .collect(Collectors.joining());
    }
}
