package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.compat.OldImport;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.project.ProjectBuild;
import gossipkit.grading.core.project.ProjectSources;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.fixtures.Schemas;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An exercise of a few lines, and the lab that it becomes, graded in this JVM's own grader. */
final class SampleExercise {
    static final ImportOptions DEFAULTS = new ImportOptions(List.of(), List.of(), Optional.empty(), false);
    private static final String IMPORTS = "import java.util.*; ";

    private final Path folder;
    private final Subjects subjects = new Subjects();
    private CheckCatalogue checks;

    SampleExercise(Path folder) {
        this.folder = folder;
    }

    SampleExercise with(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
        return this;
    }

    String importWith(ImportOptions options) {
        return new LabImport(course(), "own", what -> {}).from(folder.resolve("in"), options);
    }

    private CourseFolder course() {
        return new CourseFolder(folder.resolve("course"));
    }

    /** The sources that learners get, by file name. This runs no test. */
    Map<String, String> starter(ImportOptions options) throws IOException {
        Exercise exercise = new Exercise(folder.resolve("in"), options, JavaRelease.DEFAULT);
        String prefix = LabSources.folder("exercise", "own");
        return LabSources.of("own", exercise, Task.of(exercise), false).entrySet().stream()
                .filter(file -> file.getKey().startsWith(prefix))
                .collect(Collectors.toMap(file -> file.getKey().substring(prefix.length()), Map.Entry::getValue));
    }

    /** Compiles the imported lab. The loader is the caller's to close. */
    URLClassLoader load(List<String> shown, List<String> hidden) throws IOException {
        with("course/course.yaml", "");
        Schemas.assertValid(course().card("own"));
        checks = CheckCatalogue.of(ProjectBuild.lab(
                (ProjectSources) OldImport.orCurrent(course(), "own").orElseThrow(), JavaRelease.DEFAULT));
        return new URLClassLoader(new URL[0]);
    }

    Lab lab() {
        return checks.lab();
    }

    GradeReport grade(String code, Optional<LinkedSubject.Sandbox> sandbox) throws Ungradable {
        SubjectSources sources = new SubjectSources(
                "ada",
                lab(),
                new TreeMap<>(Map.of(lab().exercise().file(), "package gossipkit.exercise.own; " + IMPORTS + code)));
        LoadedSubject subject = new LoadedSubject("ada", lab(), new LinkedSubject(subjects.compile(sources), sandbox));
        return new Grader(checks, SuiteSettings.outcomesOnly()).grade(subject, 1, Optional.empty());
    }

    /** A line for the verdict, and one for each check that has not passed. */
    static String failures(GradeReport report) {
        return report.reason()
                .orElseGet(() -> report.items().stream()
                        .flatMap(item -> item.checks().stream())
                        .filter(check -> !check.passed())
                        .map(check -> check.id() + " " + check.outcome() + " "
                                + check.message().orElseThrow().failure().found())
                        .collect(Collectors.joining("\n")));
    }
}
