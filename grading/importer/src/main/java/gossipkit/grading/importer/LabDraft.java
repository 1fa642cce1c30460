package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.imported.FileRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The lab that {@code lab import} proposes before any test has run: file roles, tasks, starter and lab.yaml. */
final class LabDraft {
    private final SourceRoles roles;
    private final NonJavaFileRoles nonJavaRoles;
    private final LabYaml yaml;
    private final List<ImportedTask> tasks;
    private final PublishedFiles publication;
    private final ImportedStarter starter;
    private final EarlierLab earlier;
    private final Optional<ImportedStarter> keptStarter;

    LabDraft(String lab, CompiledExercise exercise, ImportOptions options, EarlierLab earlier) throws IOException {
        this.earlier = earlier;
        roles = new SourceRoles(exercise, options, earlier);
        exercise.libraries().requireNoClassOf(roles.with(FileRole.LEARNER, FileRole.PRIVATE));
        nonJavaRoles = new NonJavaFileRoles(roles, options, earlier);
        yaml = new LabYaml(lab, roles, nonJavaRoles, earlier);
        List<ImportedTask> found = ImportedTask.of(roles);
        tasks = earlier.exists()
                ? earlier.tasks().stream()
                        .map(id -> ImportedTask.kept(id, found, earlier))
                        .toList()
                : found;
        publication = new PublishedFiles(roles, yaml.roles(), options, earlier.keptBack());
        yaml.imported().put("published", publication.published(earlier));
        yaml.imported().put("keptBack", publication.keptBack());
        starter = exercise.folder().starterFiles().isNamed() ? publication.starter() : ImportedStarter.of(roles, tasks);
        keptStarter = earlier.starterInsteadOf(starter, exercise.folder().root());
        if (keptStarter.isEmpty()) {
            yaml.imported().put("starterHash", starter.hash());
        }
        if (exercise.isTestsOnly()) {
            yaml.imported().put("testsOnly", true);
        }
        options.includeDisabled().ifPresent(choice -> yaml.imported().put(DisabledTests.KEY, choice));
    }

    /** Writes the lab's folder, except for the generated mutants. */
    void writeTo(Path folder) throws IOException {
        CodeSources.write(earlier.ownFiles(), folder);
        CodeSources.write(starter().files(), Files.createDirectories(folder.resolve("starter")));
        for (String path : Stream.concat(yaml.roles().keySet().stream(), withoutRole().stream())
                .toList()) {
            copy(publication.stored(path), folder.resolve("project/" + path));
        }
        for (Path jar : roles.exercise().libraries().jars()) {
            copy(jar, folder.resolve("lib/" + jar.getFileName()));
        }
        for (Path jar : roles.exercise().libraries().offered()) {
            copy(jar, folder.resolve("offered/" + jar.getFileName()));
        }
        writeCard(folder);
    }

    /** Writes lab.yaml with 1 point per task and no weights: checks are known only after the lab is compiled. */
    void writeCard(Path folder) throws IOException {
        LabYamlEditor card = LabYamlEditor.of(yaml.card().text());
        card.in("exercise").remove("items");
        LabYamlEditor items = card.in("exercise").in("items");
        tasks.forEach(task -> task.addTo(items, 1));
        Files.writeString(folder.resolve("lab.yaml"), card.text());
    }

    private static void copy(Path file, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
    }

    /** The files that the lab stores but does not use. Unused jars are not stored. */
    List<String> withoutRole() {
        return roles.exercise().folder().files().keySet().stream()
                .filter(path -> !yaml.roles().containsKey(path) && !path.endsWith(".jar"))
                .toList();
    }

    SourceRoles roles() {
        return roles;
    }

    List<Path> instructions() {
        return nonJavaRoles.instructions();
    }

    LabYaml yaml() {
        return yaml;
    }

    List<ImportedTask> tasks() {
        return tasks;
    }

    PublishedFiles publication() {
        return publication;
    }

    EarlierLab earlier() {
        return earlier;
    }

    ImportedStarter starter() {
        return keptStarter.orElse(starter);
    }

    boolean hasStarterFor(Path file) {
        return starter().files().keySet().stream().anyMatch(path -> ("/" + path).endsWith("/" + file.getFileName()));
    }

    String starterOrigin() {
        if (keptStarter.isPresent()) {
            return "kept as it was, since it may have your edits. To replace it, remove its folder and update again";
        }
        if (starter.origin() != ImportedStarter.Origin.GENERATED) {
            return "your own";
        }
        return roles.written().stream().anyMatch(ExerciseSource::hasMarkedSolution)
                ? "generated from the reference, without what you have marked"
                : "generated from the reference's declarations and Javadoc";
    }
}
