package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.importer.ImportOptions;
import gossipkit.grading.importer.LabImport;
import gossipkit.grading.importer.LabTrial;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.instructor.authoring.LabTemplate;
import gossipkit.grading.instructor.authoring.NewLab;
import gossipkit.grading.instructor.publish.ProjectContent;
import gossipkit.grading.instructor.review.TestsOnlyReview;
import gossipkit.grading.mutation.GradedMutants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit lab new} and {@code kit lab import}. */
@Command(
        name = "lab",
        description = "Add a lab: kit lab import NAME DIR takes your own exercise, kit lab new NAME writes a new one.",
        exitCodeList = {"0:written", "2:wrong usage", "4:the grader itself failed"})
final class LabCommand extends Subcommand {

    @Override
    protected ExitStatus execute() {
        throw new UsageError("what about a lab? " + KitCommand.of("lab", "import", "NAME", "DIR")
                + " takes your own exercise, and " + KitCommand.of("lab", "new", "NAME") + " writes a new one");
    }

    @Command(
            name = "import",
            description = {
                "Make a lab of a reference solution and its JUnit or jqwik tests, and put it into the course that --course names.",
                "Each test class becomes a task. See grading/docs/IMPORTING.md."
            })
    int importFrom(
            @Parameters(
                            index = "0",
                            paramLabel = "NAME",
                            description = "Name of the lab: lower-case letters, digits and hyphens.")
                    String name,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "DIR",
                            description = "The folder with the Java files, in any layout.")
                    Optional<Path> folder,
            @Option(
                            names = "--update",
                            description =
                                    "Import a new version, and keep points, hints, roles and your mutants. Without DIR, read the lab's own copy.")
                    boolean update,
            @Option(
                            names = "--class",
                            paramLabel = "CLASS",
                            description =
                                    "A class that learners write; may be repeated (default: each class with logic that the tests use)."
                                            + " Learners then get the other classes, and test classes that use no named class are left out.")
                    List<String> classes,
            @Option(
                            names = "--given",
                            paramLabel = "CLASS",
                            description = "A class, file or folder that learners get; may be repeated.")
                    List<String> given,
            @Option(
                            names = "--hidden",
                            paramLabel = "NAME",
                            description =
                                    "A class, Class#method, file or folder that learners must not get; may be repeated.")
                    List<String> hidden,
            @Option(
                            names = "--visible",
                            paramLabel = "NAME",
                            description = "A test, or a class for tests, that learners get; may be repeated.")
                    List<String> visible,
            @Option(
                            names = "--exclude",
                            paramLabel = "NAME",
                            description = "A class, file, folder or check to leave out; may be repeated.")
                    List<String> excluded,
            @Option(
                            names = "--library",
                            paramLabel = "JAR",
                            description =
                                    "A jar that the exercise needs, or a folder to take such jars from; may be repeated.")
                    List<Path> libraries,
            @Option(
                            names = "--solution",
                            paramLabel = "DIR",
                            description =
                                    "The folder with the reference, if the imported folder has only your starter.")
                    Optional<Path> solution,
            @Option(
                            names = "--starter",
                            paramLabel = "DIR",
                            description =
                                    "Your own starter (default: a generated one). Learners get each class that is the same there and in the reference,"
                                            + " and write those that differ.")
                    Optional<Path> starter,
            @Option(
                            names = "--include-disabled",
                            description =
                                    "Count the tests with @Disabled or @Ignore that the reference passes. An update remembers this.")
                    boolean includeDisabled,
            @Option(names = "--exclude-disabled", description = "Leave those tests out. An update remembers this too.")
                    boolean excludeDisabled,
            @Option(
                            names = "--tests-only",
                            description =
                                    "Learners get your classes and write only tests, which mutants grade. Your tests stay private.")
                    boolean testsOnly)
            throws IOException {
        CourseFolder course = ActiveCourse.folder()
                .orElseThrow(() -> new UsageError("an imported lab belongs to a course: add --course DIR. "
                        + KitCommand.of("course", "new", "DIR") + " writes one"));
        if (includeDisabled && excludeDisabled) {
            throw new UsageError("--include-disabled and --exclude-disabled contradict each other: remove one");
        }
        ImportOptions options = new ImportOptions(
                Objects.requireNonNullElse(classes, List.of()),
                Objects.requireNonNullElse(given, List.of()),
                Objects.requireNonNullElse(hidden, List.of()),
                Objects.requireNonNullElse(visible, List.of()),
                Objects.requireNonNullElse(excluded, List.of()),
                starter,
                solution,
                Objects.requireNonNullElse(libraries, List.of()),
                includeDisabled || excludeDisabled ? Optional.of(includeDisabled) : Optional.empty(),
                testsOnly);
        String summary;
        try (ProgressLine progress = terminal.progress(name)) {
            LabImport lab = new LabImport(course, name, alone -> bareCallPoints(name, alone), progress::show)
                    .tryingHandout(ProjectContent::ofNewHandout);
            summary = update
                    ? lab.update(folder, options)
                    : lab.from(
                            folder.orElseThrow(() -> new UsageError(
                                    "name the folder of the exercise: " + KitCommand.of("lab", "import", name, "DIR"))),
                            options);
            if (new ProjectFolder(course.labs().resolve(name)).isTestsOnly()) {
                progress.show("grading your tests");
                Program.Result run = inNewProcess("review", name, course);
                summary += (run.succeeded() ? "\n" : "\nYour own tests were not graded: ") + run.output();
            }
        }
        terminal.println(summary + "\nNext: " + KitCommand.of("verify", "--lab", name));
        return ExitStatus.OK.code();
    }

    /** Only a new process has the new lab on its class path. */
    private static Program.Result inNewProcess(String step, String name, CourseFolder course) throws IOException {
        List<String> line = List.of("lab", step, name, "--course", course.root().toString());
        return new Program(KitProcess.command(List.of("-XX:-PrintWarnings"), line))
                .mergingErrors()
                .run();
    }

    private static int bareCallPoints(String name, CourseFolder course) throws IOException {
        Program.Result run = inNewProcess("estimate", name, course);
        if (!run.succeeded()) {
            throw new GraderFault(
                    "the pass mark of " + name + " cannot be chosen, so nothing was written: " + run.output());
        }
        // The JVM may print notices first.
        List<String> lines = run.output().lines().toList();
        return Integer.parseInt(lines.get(lines.size() - 1));
    }

    @Command(name = "estimate", hidden = true, description = "Print the points of tests that check nothing.")
    int estimate(@Parameters(index = "0") String name) {
        double share = new GradedMutants(equipment.kit(), Labs.whole(name)).shareOfBareCalls();
        terminal.println(Long.toString(Math.round(100 * share)));
        return ExitStatus.OK.code();
    }

    @Command(name = "review", hidden = true, description = "The last step of an import with --tests-only.")
    int review(@Parameters(index = "0") String name) {
        terminal.println(new TestsOnlyReview(equipment.kit(), Labs.whole(name)).text());
        return ExitStatus.OK.code();
    }

    @Command(
            name = "try",
            hidden = true,
            description = "Repeat the trial run of an imported lab, and write its result as JSON.")
    int tryImported(@Parameters(index = "0") String name, @Parameters(index = "1") Path result) throws IOException {
        Json.MAPPER.writeValue(result.toFile(), LabTrial.repeat(Labs.whole(name), equipment.kit()));
        return ExitStatus.OK.code();
    }

    @Command(
            name = "new",
            description = {
                "Write a small, complete lab: two tasks, a model with histories, a reference, a variant, two mutants,"
                        + " instructions, a debrief and a quiz.",
                "The files go into this checkout of the kit, even with --course. For a lab in your course, use kit lab import.",
                "The new lab passes kit verify. Then change one thing at a time: see grading/docs/WRITING-A-LAB.md."
            })
    int write(
            @Parameters(paramLabel = "NAME", description = "Name of the lab: 2 to 16 lower-case letters.") String name,
            @Option(
                            names = "--class",
                            paramLabel = "CLASS",
                            description = "Name of the class that learners write (default: NameMember).")
                    Optional<String> className,
            @Option(
                            names = "--kind",
                            paramLabel = "KIND",
                            defaultValue = "data",
                            description =
                                    "data (default): the class is a plain object. protocol: it exchanges messages.")
                    String kind) {
        LabTemplate template = LabTemplate.ofKind(kind);
        KitFolder kit = equipment.kit();
        kit.requireCheckout("lab new");
        if (kit.isLearners()) {
            throw new UsageError("this kit has no solution, so it cannot hold a new lab");
        }
        new NewLab(kit.root(), name, className, template).write().forEach(terminal::println);
        terminal.println(
                "\nNext: " + KitCommand.of("verify", "--lab", name) + ", and then grading/docs/WRITING-A-LAB.md");
        return ExitStatus.OK.code();
    }
}
