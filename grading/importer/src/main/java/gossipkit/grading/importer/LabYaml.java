package gossipkit.grading.importer;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.CheckLimits;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.SolutionMarkers;
import gossipkit.grading.core.lab.Lab;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the {@code lab.yaml} of an imported lab. An update changes only the values derived from the project. */
final class LabYaml {
    static final String EMPTY = """
            # Written by "kit lab import", and yours to edit: see grading/docs/IMPORTING.md.
            id:
            title:
            passMark: 50
            exercise:
              class:
              imported:
            """;
    private static final Pattern HEADING = Pattern.compile("(?m)^# +(?!Instructions|Introduction)(.*\\S)");

    private final LabYamlEditor card;
    private final LabYamlEditor imported;
    private final SortedMap<String, FileRole> roles;

    LabYaml(String lab, SourceRoles javaRoles, NonJavaFileRoles nonJavaRoles, EarlierLab earlier) {
        card = earlier.card();
        LabYamlEditor exercise = card.in("exercise");
        imported = exercise.in("imported");
        if (!earlier.exists()) {
            card.put("id", lab);
            card.put("title", title(javaRoles, nonJavaRoles));
            // Not the locale of this machine: an import gives the same lab everywhere.
            imported.put("locale", "en-US");
        }
        imported.putIfAbsent(CheckLimits.STRICT_KEY, false);
        if (javaRoles.written().stream().allMatch(one -> Collections.disjoint(one.types(), exercise.texts("class")))) {
            exercise.put("class", javaRoles.mainClass().name());
        }
        roles = new TreeMap<>(nonJavaRoles.roles());
        for (FileRole role : FileRole.values()) {
            javaRoles.with(role).forEach(source -> roles.put(source.path(), role));
        }
        javaRoles.exercise().folder().files().keySet().stream()
                .filter(javaRoles.exercise().folder()::isCode)
                .forEach(path -> roles.putIfAbsent(path, FileRole.UNUSED));
        listRoles(earlier);
        List<String> javaData = javaRoles.exercise().folder().javaData();
        if (javaData.isEmpty()) {
            imported.remove("javaData");
        } else {
            imported.put("javaData", javaData);
        }
        imported.put("hidden", javaRoles.cut());
        extendList("resources", nonJavaRoles.resources(), this::exists);
        if (!nonJavaRoles.workingDirectory().equals(".")) {
            imported.putIfAbsent("workingDirectory", nonJavaRoles.workingDirectory());
        }
        ExerciseJars libraries = javaRoles.exercise().libraries();
        extendList(
                "libraries",
                namesOf(libraries.usedBy(javaRoles.with(FileRole.LEARNER, FileRole.GIVEN))),
                namesOf(libraries.jars())::contains);
    }

    private static String title(SourceRoles javaRoles, NonJavaFileRoles nonJavaRoles) {
        return nonJavaRoles.instructions().stream()
                .filter(path -> path.toString().endsWith(".md"))
                .flatMap(path -> HEADING.matcher(SolutionMarkers.strip(path.toString(), TextFile.read(path)))
                        .results()
                        .limit(1))
                .map(heading -> heading.group(1))
                .findFirst()
                .orElse(javaRoles.mainClass().name());
    }

    static List<String> namesOf(Collection<Path> jars) {
        return jars.stream().map(jar -> jar.getFileName().toString()).sorted().toList();
    }

    /** Returns the role of the most specific listed file or folder that contains the path. */
    static Optional<FileRole> roleIn(Map<String, FileRole> listed, String path) {
        return listed.keySet().stream()
                .filter(place -> ExerciseFolder.liesIn(path, place))
                .max(Comparator.comparingInt(String::length))
                .map(listed::get);
    }

    private boolean exists(String place) {
        return roles.keySet().stream().anyMatch(path -> ExerciseFolder.liesIn(path, place));
    }

    /** Lists single files, so that a new file is never handed out unasked. Folders that the teacher listed stay. */
    private void listRoles(EarlierLab earlier) {
        SortedMap<String, FileRole> listed = new TreeMap<>(earlier.listed());
        listed.keySet().removeIf(place -> !exists(place));
        roles.forEach((path, role) -> {
            if (!roleIn(listed, path).equals(Optional.of(role))) {
                listed.put(path, role);
            }
        });
        for (FileRole role : FileRole.values()) {
            imported.in("files")
                    .put(
                            role.key(),
                            listed.keySet().stream()
                                    .filter(path -> listed.get(path) == role)
                                    .toList());
        }
    }

    private void extendList(String key, Collection<String> more, Predicate<String> isValid) {
        imported.put(
                key,
                Stream.concat(imported.texts(key).stream(), more.stream())
                        .filter(isValid)
                        .distinct()
                        .toList());
    }

    /** The role of each file that has one, by its path. */
    SortedMap<String, FileRole> roles() {
        return roles;
    }

    LabYamlEditor card() {
        return card;
    }

    LabYamlEditor imported() {
        return imported;
    }

    void leaveOut(Collection<String> checks) {
        extendList("leftOut", checks, any -> true);
    }

    /** Adds what the trial has found. Limits that the teacher has raised stay. */
    void record(LabTrial.Result trial, Lab tried) {
        leaveOut(trial.leftOut().keySet());
        imported.put("limitFactor", Math.max(trial.limitFactor(), tried.limitFactor()));
    }
}
