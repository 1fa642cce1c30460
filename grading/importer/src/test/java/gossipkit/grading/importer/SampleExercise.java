package gossipkit.grading.importer;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.debug.FailureFrame;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An exercise of a few lines, and the lab that it becomes, graded in this JVM's own grader. */
final class SampleExercise {
    static final ImportOptions DEFAULTS = new SampleExercise(Path.of("")).options("");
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

    /** The options of a command line such as {@code --given Twice --starter in/start}. */
    ImportOptions options(String line) {
        Function<String, List<String>> values = option -> Pattern.compile("--" + option + " (\\S+)")
                .matcher(line)
                .results()
                .map(found -> found.group(1))
                .toList();
        Function<String, Stream<Path>> paths =
                option -> values.apply(option).stream().map(folder::resolve);
        return new ImportOptions(
                values.apply("class"),
                values.apply("given"),
                values.apply("hidden"),
                values.apply("visible"),
                values.apply("exclude"),
                paths.apply("starter").findFirst(),
                paths.apply("solution").findFirst(),
                paths.apply("library").toList(),
                Optional.of(line.contains("--include-disabled")).filter(choice -> line.contains("-disabled")),
                line.contains("--tests-only"));
    }

    String importWith(ImportOptions options) {
        return new LabImport(course(), "own", alone -> 0, what -> {}).from(folder.resolve("in"), options);
    }

    /** Updates the lab from its own copy of the project. */
    String updateWith(ImportOptions options) {
        return new LabImport(course(), "own", alone -> 0, what -> {}).update(Optional.empty(), options);
    }

    private CourseFolder course() {
        return new CourseFolder(folder.resolve("course"));
    }

    /** Writes the lab that the import proposes, and returns its folder. This runs no test. */
    Path draft(String line) throws IOException {
        ImportOptions options = options(line);
        EarlierLab earlier = new EarlierLab(course(), "own");
        CompiledExercise exercise = new CompiledExercise(
                new ExerciseFolder(folder.resolve("in"), options, earlier), options, earlier, JavaRelease.DEFAULT);
        Path lab = Files.createTempDirectory(folder, "draft");
        new LabDraft("own", exercise, options, earlier).writeTo(lab);
        return lab;
    }

    /** Compiles the imported lab. */
    void load() throws IOException {
        with("course/course.yaml", "");
        Schemas.assertValid(course().card("own"));
        checks = CheckCatalogue.of(ProjectBuild.lab(
                ProjectSources.of(course(), "own", course().labs().resolve("own")), JavaRelease.DEFAULT));
    }

    /** Compiles the lab that the import proposes, which saves the trial of its tests. */
    void loadDraft(String line) throws IOException {
        checks = CheckCatalogue.of(ProjectBuild.lab(new ProjectFolder(draft(line)).sources(), JavaRelease.DEFAULT));
    }

    Lab lab() {
        return checks.lab();
    }

    GradeReport grade(String code, Optional<LinkedSubject.Sandbox> sandbox) throws Ungradable {
        LoadedSubject subject =
                new LoadedSubject("ada", lab(), new LinkedSubject(subjects.compile(sourcesOf(code)), sandbox));
        return new Grader(checks, SuiteSettings.outcomesOnly()).grade(subject, 1, Optional.empty());
    }

    /** Searches and grades the files in that folder. */
    GradeReport gradeFolder(String path) throws Ungradable {
        SubjectSources sources = LabTrial.handedIn(path, lab(), folder.resolve(path));
        try (LoadedSubject subject = subjects.load(sources)) {
            return new Grader(checks, SuiteSettings.explaining())
                    .grade(subject, 1, Optional.empty())
                    .withFiles(sources.selection());
        }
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

    /** The line that an editor links the first failure of that code to. */
    StackTraceElement frameOfFailure(String code) throws Ungradable {
        try (LoadedSubject subject = subjects.load(sourcesOf(code))) {
            GradeReport report = new Grader(checks, SuiteSettings.explaining()).grade(subject, 1, Optional.empty());
            return FailureFrame.of(report.failures().get(0), subject.origin().orElseThrow(), checks)
                    .orElseThrow();
        }
    }

    private SubjectSources sourcesOf(String code) {
        return new SubjectSources(
                "ada",
                lab(),
                new TreeMap<>(Map.of(lab().exercise().file(), "package gossipkit.exercise.own; " + IMPORTS + code)));
    }
}
