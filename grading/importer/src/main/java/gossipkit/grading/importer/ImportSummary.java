package gossipkit.grading.importer;

import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.RowCredit;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.report.text.Columns;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the output of {@code lab import}: the role of each file, the points of each test, and warnings. */
record ImportSummary(
        LabDraft draft,
        CheckCatalogue checks,
        LabTrial.Result trial,
        Set<String> unreadAnnotations,
        Map<String, BigDecimal> overruledPoints) {
    private static final int NAMES_SHOWN = 8;
    private static final int NEAR_PASS_POINTS = 10;

    String text() {
        String warning = draft.roles()
                .exercise()
                .whyNotFetched()
                .map(why -> note("Warning", "learners' tests may lack a library. " + why))
                .orElse("");
        return files() + "\n"
                + (checks.lab().isTestsOnly() ? warning + notesOnTestsOnly() : points() + "\n" + warning + notes());
    }

    double starterScore() {
        return checks.checks().stream()
                .mapToDouble(check -> shareOfStarter(check.id()) * PointShares.of(check, checks))
                .sum();
    }

    private double shareOfStarter(String check) {
        if (trial.passedByStarter().contains(check)) {
            return 1;
        }
        CheckAnswer.Rows rows = trial.rowsOfStarter().getOrDefault(check, new CheckAnswer.Rows(0, 0));
        return checks.lab()
                .weights()
                .rows(check)
                .map(expected -> (double) RowCredit.earningIn(rows, expected) / expected)
                .orElse(0.0);
    }

    /** Empty unless the untouched starter passes, or nearly does. */
    String starterWarning() {
        if (checks.lab().isTestsOnly()) {
            return "";
        }
        String passMark = draft.yaml().card().texts("passMark").get(0);
        String score = number(starterScore());
        return Double.parseDouble(score) + NEAR_PASS_POINTS < Double.parseDouble(passMark)
                ? ""
                : "\nWarning: the untouched starter gets " + score + " points, and " + passMark
                        + " pass. In lab.yaml, raise passMark, or lower the weights of the tests that it passes.\n";
    }

    static String note(String label, String text) {
        return String.format(Locale.ROOT, "%-17s %s\n", label + ":", text);
    }

    static String number(double points) {
        return String.format(Locale.ROOT, "%.1f", points);
    }

    /** Returns hints on why the reference may fail its tests in the grader although it passes them under JUnit. */
    static String possibleCauses(LabDraft draft) {
        String causes = "";
        if (!draft.withoutRole().isEmpty()) {
            causes += "\n  Tests cannot read these files until you add them with --given or --hidden: "
                    + firstOf(draft.withoutRole());
        }
        List<String> empty = draft.roles().exercise().folder().emptyFoldersInStrings();
        if (!empty.isEmpty()) {
            causes += "\n  Tests see no folder without a file. Put a file such as notes.txt into " + firstOf(empty)
                    + ", and add it with --given";
        }
        if (!draft.roles().exercise().libraries().jars().isEmpty()) {
            causes += "\n  Tests are compiled in memory, so a library cannot load them again from the class path.";
        }
        return causes.isEmpty() ? "" : "\nIf JUnit passes these tests, possible causes are:" + causes;
    }

    static String firstOf(List<String> names) {
        return names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
                + (names.size() > NAMES_SHOWN ? " and " + (names.size() - NAMES_SHOWN) + " more" : "");
    }

    private String files() {
        SourceRoles roles = draft.roles();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("file", "role", "learners get")));
        for (FileRole role : List.of(FileRole.LEARNER, FileRole.GIVEN, FileRole.TESTS, FileRole.PRIVATE)) {
            roles.with(role)
                    .forEach(source -> rows.add(List.of(source.path(), role.key(), whatLearnersGet(source, role))));
            pathsWith(role)
                    .filter(path -> !roles.exercise().folder().isCode(path))
                    .forEach(path -> rows.add(List.of(
                            path,
                            role.key(),
                            getsStartersCopy(path)
                                    ? "the starter's copy"
                                    : role == FileRole.PRIVATE ? "nothing" : "the file")));
        }
        List<String> callableJars = draft.yaml().imported().texts("libraries");
        for (String jar : LabYaml.namesOf(roles.exercise().libraries().jars())) {
            rows.add(List.of(
                    jar,
                    "library",
                    callableJars.contains(jar) ? "the file, and may call it" : "the file, for tests only"));
        }
        for (String jar : LabYaml.namesOf(roles.exercise().libraries().offered())) {
            rows.add(List.of(jar, "library", "the file, for their own tests only"));
        }
        return new Columns(Set.of()).text(rows);
    }

    private boolean getsStartersCopy(String path) {
        return draft.publication().copyOf(path).filter(draft::hasStarterFor).isPresent();
    }

    private Stream<String> pathsWith(FileRole role) {
        SortedMap<String, FileRole> roles = draft.yaml().roles();
        return roles.keySet().stream().filter(path -> roles.get(path) == role);
    }

    private String whatLearnersGet(ExerciseSource source, FileRole role) {
        SourceRoles roles = draft.roles();
        if (role != FileRole.LEARNER && getsStartersCopy(source.path())) {
            return "the starter's copy";
        }
        boolean isCut = !roles.cutFrom(source).isEmpty();
        return switch (role) {
            case LEARNER -> {
                if (checks.lab().isTestsOnly()) {
                    yield "the file, to write tests for";
                } else if (draft.hasStarterFor(source.file())) {
                    yield "a starter";
                }
                yield roles.written().contains(source)
                        ? "nothing, but must write it (if not: --given or --hidden)"
                        : "nothing: only the reference uses it";
            }
            case GIVEN ->
                roles.exercise().hasLogic(source) && !roles.exercise().folder().isSameInStarter(source)
                        ? "the file, WITH ITS LOGIC (to let learners write it: --class " + source.name() + ")"
                        : "the file";
            case TESTS -> isCut ? "the file without its hidden parts" : "the file";
            default -> "nothing";
        };
    }

    private String notesOnTestsOnly() {
        StringBuilder notes = new StringBuilder();
        trial.leftOut().forEach((id, why) -> notes.append(note("Does not count", id + ": " + why)));
        return notes
                + note("Mutants", trial.mutants().text())
                + note(
                        "Graded tests",
                        "mutants that your private tests kill and your visible ones do not: "
                                + trial.mutants().onlyHidden()
                                + ". They share the points, except any that a test of the starter kills");
    }

    private String points() {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("task and check", "points", "")));
        for (Item item : checks.lab().items()) {
            rows.add(List.of(item.task() + " " + item.id(), number(item.points().doubleValue()), ""));
            checks.of(item)
                    .forEach(check -> rows.add(List.of(
                            "  " + check.id(), number(PointShares.of(check, checks)), check.hidden() ? "hidden" : "")));
        }
        return new Columns(Set.of(1)).text(rows);
    }

    private String notes() {
        StringBuilder notes = new StringBuilder();
        if (draft.instructions().isEmpty() && !draft.earlier().hasNamedStarter()) {
            notes.append(note("Instructions", "none recognised. --given FILE hands yours out"));
        }
        if (checks.checks().stream().allMatch(CheckInfo::hidden)) {
            notes.append(
                    note("No visible test", "each is hidden, or needs hidden code. --visible CLASS hands some out"));
        }
        trial.leftOut().forEach((id, why) -> notes.append(note("Does not count", id + ": " + why)));
        ImportedTask.of(draft.roles()).stream()
                .flatMap(task -> task.classes().stream())
                .filter(name -> checks.checks().stream()
                        .noneMatch(check -> check.type().getName().equals(name)))
                .forEach(name -> notes.append(note(
                        "In no task", name + " has no points. To grade it, name it as a task's class in lab.yaml")));
        unreadAnnotations.forEach(
                one -> notes.append(note("Not read", one + " looks like points: set weights in lab.yaml if it is")));
        draft.roles()
                .exercise()
                .folder()
                .pointFiles()
                .forEach(path ->
                        notes.append(note("Not read", path + " may state points: set them in lab.yaml if it does")));
        overruledPoints.forEach((id, points) ->
                notes.append(note("Other weight", id + " has " + points + " by its annotation, but lab.yaml counts")));
        if (checks.lab().project().outline().isolateTests()) {
            notes.append(note(
                    "Unlike JUnit", "each test runs alone (isolateTests), so that tests do not disturb each other"));
        }
        notes.append(note("Starter", draft.starterOrigin()));
        trial.missingInStarter().forEach(missing -> notes.append(note("On the starter", missing)));
        notes.append(note(
                "Points",
                "the reference gets 100, the starter " + number(starterScore()) + ". The pass mark in lab.yaml is "
                        + draft.yaml().card().texts("passMark").get(0)));
        if (trial.limitFactor() > 1) {
            notes.append(note(
                    "Limits",
                    trial.limitFactor() + " times the usual steps and calls, since the reference needs many"));
        }
        return notes
                + note("Mutants", trial.mutants().text())
                + note("Graded tests", trial.mutants().forOwnTests());
    }
}
