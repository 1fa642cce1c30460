package gossipkit.grading.instructor.importing;

import gossipkit.grading.instructor.importing.Exercise.Role;
import gossipkit.grading.report.text.Columns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Tells the teacher what has become of each file and test. */
record ImportSummary(LabFiles files, Exercise exercise, LabTrial.Result trial) {

    String text(Path target) {
        List<String> lines = new ArrayList<>(List.of(
                "Wrote the lab " + files.lab() + " to " + target,
                "",
                tasks(),
                roles(),
                "Mutants:          " + trial.mutants().text()));
        trial.leftOut().forEach((id, why) -> lines.add("Does not count:   " + id + ": " + why));
        if (!trial.passedByStarter().isEmpty()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "The starter gets: %.1f points, for %s. The pass mark is %d",
                    files.starterScore(),
                    trial.passedByStarter().size() + " of " + trial.checks().size() + " checks, such as "
                            + trial.passedByStarter().get(0),
                    files.passMark()));
        }
        trial.missingInStarter().forEach(missing -> lines.add("On the starter:   " + missing));
        if (trial.limitFactor() > 1) {
            lines.add("Limits:           " + trial.limitFactor()
                    + " times the usual steps and calls, since the reference needs many");
        }
        lines.addAll(List.of(
                "",
                "Read these in that folder before you hand them out:",
                "  " + files.instructionsPath()
                        + (exercise.folder().readme().isPresent()
                                ? ", which begins with your instructions"
                                : ", which does not describe the task yet"),
                "  " + LabSources.folder("exercise", files.lab())));
        return String.join("\n", lines);
    }

    private String tasks() {
        List<Task> tasks = files.tasks();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("task", "name", "test class", "checks", "points")));
        tasks.forEach(task -> rows.add(List.of(
                "" + (tasks.indexOf(task) + 1),
                task.id(),
                task.test().name(),
                "" + task.count(trial.checks()),
                "" + task.points(tasks))));
        return new Columns(Set.of(3, 4)).text(rows);
    }

    private String roles() {
        ExerciseFolder folder = exercise.folder();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("file", "is", "learners get")));
        for (Role role : Role.values()) {
            exercise.with(role).forEach(source -> rows.add(row(source, role)));
        }
        folder.resources(exercise.with(Role.TEST)).values().stream()
                .distinct()
                .forEach(file -> rows.add(List.of(folder.pathOf(file), "a resource of the tests", "the file")));
        List<Source> handedOut = LabSources.ofStarter(exercise);
        exercise.starter()
                .ifPresent(starter -> starter.sources()
                        .forEach(source -> rows.add(List.of(
                                nameOf(source, starter),
                                "in your starter",
                                handedOut.contains(source) ? "its source" : "nothing: left out"))));
        return new Columns(Set.of()).text(rows);
    }

    private List<String> row(Source source, Role role) {
        String file = nameOf(source, exercise.folder());
        String starter =
                exercise.inStarter(source).isPresent() ? "your starter, and its declarations" : "its declarations";
        return switch (role) {
            case LEARNERS -> List.of(file, "the learner's", starter);
            case GIVEN ->
                List.of(
                        file,
                        "given",
                        exercise.hasLogic(source)
                                ? "its source, WITH ITS LOGIC (to keep it: --class " + source.name() + ")"
                                : "its source");
            case TEST -> List.of(file, "a test", "its source");
            case HELPER -> List.of(file, "a helper of the reference", "nothing");
            case UNUSED -> List.of(file, "left out: not used", "nothing");
        };
    }

    private static String nameOf(Source source, ExerciseFolder folder) {
        return folder.pathOf(source.file())
                + (source.file().endsWith(source.name() + ".java") ? "" : ": " + source.name());
    }
}
