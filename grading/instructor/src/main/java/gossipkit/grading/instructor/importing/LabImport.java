package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compat.OldImport;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.project.ProjectBuild;
import gossipkit.grading.core.project.ProjectSources;
import gossipkit.grading.instructor.importing.Exercise.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.lang.model.SourceVersion;

/** Makes a lab of an exercise. It tries the lab in a temporary course, and writes into the real one only at the end. */
public final class LabImport {

    private final String lab;
    private final Path target;
    private final Consumer<String> progress;

    /**
     * @param progress told what is being done
     * @throws UsageError if no new lab can have that name
     */
    public LabImport(CourseFolder course, String lab, Consumer<String> progress) {
        if (!lab.matches("[a-z]+") || SourceVersion.isKeyword(lab)) {
            throw new UsageError(
                    "\"" + lab + "\" cannot be the name of a lab: use only the letters a to z, and no keyword of Java");
        }
        this.lab = lab;
        this.target = course.labs().resolve(lab);
        this.progress = progress;
        if (Files.exists(target)) {
            throw new UsageError(
                    target + " exists already: choose another name, or remove that folder to import again");
        } else if (Labs.has(lab)) {
            throw new UsageError("the kit has a lab " + lab + " itself: choose another name");
        }
    }

    /**
     * Imports the exercise in that folder.
     *
     * @return what was done, for the user
     * @throws UsageError if it cannot be a lab; then nothing is written
     */
    public String from(Path folder, ImportOptions options) {
        try (TemporaryFolder work = TemporaryFolder.create("import")) {
            progress.accept("compiling");
            Exercise exercise = new Exercise(folder, options, Labs.java().of(lab));
            List<Task> all = Task.of(exercise);
            requireTasks(all, exercise);
            LabTrial.Result trial = tried(new LabFiles(lab, exercise, all, LabTrial.Result.NONE), options, work.path());
            List<Task> tasks =
                    all.stream().filter(task -> task.count(trial.checks()) > 0).toList();
            requireTasks(tasks, exercise);
            if (trial.passedByStarter().equals(trial.checks())) {
                throw exercise.mainClass()
                        .refusal(
                                "passes all tests as a starter, so learners would have nothing to do. Add a test, or name a starter that has less with --starter");
            }
            LabFiles files = new LabFiles(lab, exercise, tasks, trial);
            install(files, options);
            return new ImportSummary(files, exercise, trial).text(target);
        } catch (UsageError refused) {
            throw new UsageError(
                    refused.getMessage()
                            + "\nNothing was written. grading/docs/IMPORTING.md says what an exercise may do.",
                    refused);
        } catch (IOException e) {
            throw new UsageError("cannot import " + folder + " into " + target + ": " + FileErrors.reason(e), e);
        }
    }

    private static void requireTasks(List<Task> tasks, Exercise exercise) {
        if (tasks.isEmpty()) {
            throw exercise.mainClass()
                    .refusal("is used by no test that runs. Add one, or count disabled tests with --include-disabled");
        }
    }

    private LabTrial.Result tried(LabFiles files, ImportOptions options, Path work) throws IOException {
        CourseFolder course = new CourseFolder(Files.createDirectory(work.resolve("course")));
        Files.writeString(course.settings(), "");
        Path folder = course.labs().resolve(lab);
        write(files, options, folder);
        Lab draft = ProjectBuild.lab(
                (ProjectSources) OldImport.orCurrent(course, lab).orElseThrow(),
                Labs.java().of(lab));
        return LabTrial.run(new CheckCatalogue(draft, CheckCatalogue.shownClasses(draft), List.of()), folder, progress);
    }

    /** Writes the lab whole or not at all. A course ignores a folder whose name begins with a dot. */
    private void install(LabFiles files, ImportOptions options) throws IOException {
        Path labs = Files.createDirectories(target.getParent());
        try (TemporaryFolder unfinished = new TemporaryFolder(Files.createTempDirectory(labs, "." + lab))) {
            write(files, options, unfinished.path().resolve(lab));
            Files.move(unfinished.path().resolve(lab), target);
        }
    }

    private void write(LabFiles files, ImportOptions options, Path folder) throws IOException {
        Exercise exercise = files.exercise();
        SortedMap<String, String> texts = LabSources.of(lab, exercise, files.tasks(), options.includeDisabled());
        texts.put(files.resourcePath("lab.yaml"), files.card());
        texts.put(files.instructionsPath(), files.instructions());
        files.trial()
                .mutants()
                .diffs()
                .forEach((id, diff) ->
                        texts.put("mutants/src/main/resources/gossipkit/mutants/" + lab + "/" + id + ".diff", diff));
        Map<String, byte[]> contents = new TreeMap<>();
        texts.forEach((path, text) -> contents.put(path, text.getBytes(StandardCharsets.UTF_8)));
        for (Map.Entry<String, Path> file :
                exercise.folder().resources(exercise.with(Role.TEST)).entrySet()) {
            String path = files.resourcePath("resources/" + file.getKey());
            contents.put(path, Files.readAllBytes(file.getValue()));
        }
        CodeSources.write(contents, folder);
    }
}
