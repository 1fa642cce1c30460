package gossipkit.grading.instructor.importing;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.instructor.importing.ExerciseFolder.Source;
import gossipkit.grading.report.text.Columns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/** Makes a lab of an exercise. It tries the lab in a temporary course, and writes into the real one only at the end. */
public final class LabImport {

    private static final int PROBLEMS_SHOWN = 10;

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
     * @param className the class that learners write, if the user has named it
     * @return what was done, for the user
     * @throws UsageError if it cannot be a lab; then nothing is written
     */
    public String from(Path folder, Optional<String> className) {
        try (TemporaryFolder work = TemporaryFolder.create("import");
                ExerciseFolder sources = new ExerciseFolder(
                        folder, Files.createDirectory(work.path().resolve("classes")))) {
            Exercise exercise = new Exercise(sources, className);
            LabFiles files = new LabFiles(lab, exercise);
            List<Task> all = Task.of(exercise);
            LabTrial.Result trial = tried(files.of(all, List.of()), work.path());
            List<Task> tasks =
                    all.stream().filter(task -> checksOf(task, trial) > 0).toList();
            if (tasks.isEmpty()) {
                throw new UsageError("no test in " + folder + " both runs and calls "
                        + exercise.reference().name());
            }
            SortedMap<String, String> texts = files.of(tasks, trial.leftOut().keySet());
            trial.diffs().forEach((id, diff) -> texts.put(files.diff(id), diff));
            install(texts);
            return summary(exercise, files, tasks, trial);
        } catch (IOException e) {
            throw new UsageError("cannot import " + folder + " into " + target + ": " + FileErrors.reason(e), e);
        }
    }

    private static long checksOf(Task task, LabTrial.Result trial) {
        return trial.checks().stream()
                .filter(id -> id.startsWith(task.id() + "."))
                .count();
    }

    private LabTrial.Result tried(SortedMap<String, String> files, Path work) throws IOException {
        CourseFolder course = new CourseFolder(Files.createDirectory(work.resolve("course")));
        Files.writeString(course.settings(), "");
        Path folder = course.labs().resolve(lab);
        write(files, folder);
        Path result = work.resolve("result.json");
        Path log = work.resolve("log.txt");
        Process trial = new ProcessBuilder(KitProcess.command(
                        List.of(),
                        List.of(
                                "lab",
                                "try",
                                lab,
                                result.toString(),
                                "--course",
                                course.root().toString())))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        int status = await(trial);
        if (status != ExitStatus.OK.code()) {
            String said = TextFile.read(log)
                    .strip()
                    .replaceAll("(?m)^kit[^:]*: ", "")
                    .replaceAll(Pattern.quote(folder.toString()) + "(\\S*[/\\\\])?", "")
                    .replaceFirst("^: ", "");
            throw status == ExitStatus.USAGE.code()
                    ? new UsageError("the exercise cannot be imported: " + said)
                    : new GraderFault("the imported lab could not be tried: " + said);
        }
        LabTrial.Result tried = LabTrial.Result.read(result);
        if (!tried.problems().isEmpty()) {
            int more = tried.problems().size() - PROBLEMS_SHOWN;
            throw new UsageError("the exercise cannot be imported:"
                    + tried.problems().stream()
                            .limit(PROBLEMS_SHOWN)
                            .map(problem -> "\n  " + problem)
                            .collect(Collectors.joining())
                    + (more > 0 ? "\n  and " + more + " more" : "")
                    + "\nNothing was written. grading/docs/IMPORTING.md says what an exercise may do.");
        }
        return tried;
    }

    @SuppressWarnings("try")
    private int await(Process trial) {
        try (ShutdownHook hook = new ShutdownHook(trial::destroy)) {
            for (int seconds = 1; !trial.waitFor(1, TimeUnit.SECONDS); seconds++) {
                progress.accept("running the tests on the reference and its mutants, " + seconds + " s");
            }
            return trial.exitValue();
        } catch (InterruptedException e) {
            trial.destroy();
            Thread.currentThread().interrupt();
            throw new GraderFault("interrupted", e);
        }
    }

    /** Whole or not at all. A course ignores a folder whose name begins with a dot. */
    private void install(SortedMap<String, String> files) throws IOException {
        Path labs = Files.createDirectories(target.getParent());
        try (TemporaryFolder unfinished = new TemporaryFolder(Files.createTempDirectory(labs, "." + lab))) {
            write(files, unfinished.path().resolve(lab));
            Files.move(unfinished.path().resolve(lab), target);
        }
    }

    private static void write(SortedMap<String, String> files, Path folder) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    private String summary(Exercise exercise, LabFiles files, List<Task> tasks, LabTrial.Result trial) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("task", "item", "test class", "checks", "points")));
        tasks.forEach(task -> rows.add(List.of(
                "" + (tasks.indexOf(task) + 1),
                task.id(),
                task.test().name(),
                "" + checksOf(task, trial),
                "" + task.points(tasks))));
        List<String> lines = new ArrayList<>(List.of(
                "Wrote the lab " + lab + " to " + target,
                "",
                new Columns(Set.of(3, 4)).text(rows),
                "Learners write:   " + exercise.reference().name(),
                "Learners get:     " + names(exercise.vocabulary()) + ", the starter and the tests",
                "You keep:         the source of " + names(exercise.solution()),
                "Known mistakes:   " + trial.diffs().size() + " of " + trial.mutations()
                        + " mutants: those that the tests kill"));
        trial.leftOut().forEach((id, why) -> lines.add("Does not count:   " + id + ": " + why));
        if (!exercise.unused().isEmpty()) {
            lines.add("Not imported:     " + names(exercise.unused())
                    + ", which neither the reference nor the tests use");
        }
        lines.addAll(List.of(
                "",
                "Read these two files in that folder before you hand them out:",
                "  " + files.instructions()
                        + (files.hasReadme()
                                ? ", which begins with your README.md"
                                : ", which does not describe the task yet"),
                "  " + files.starter()));
        return String.join("\n", lines);
    }

    private static String names(Collection<Source> sources) {
        return sources.stream().map(Source::name).collect(Collectors.joining(", "));
    }
}
