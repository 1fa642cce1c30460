package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.tests.Subject;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import tools.jackson.core.JacksonException;

/** Compiles and runs a lab's own JUnit tests and its instructions' examples for {@code kit verify}, without Maven. */
final class UnitTestsReview {

    private static final String REQUIREMENT = "the worked examples and the lab's unit tests pass";
    private static final int MESSAGE_CHARS_MAX = 300;

    private final KitFolder kit;
    private final Lab lab;
    private final Path work;
    /** The file that a flaw names for each source: the source itself, or the page that it was generated from. */
    private final Map<Path, Path> origins = new TreeMap<>();

    private final List<Flaw> flaws = new ArrayList<>();

    private UnitTestsReview(KitFolder kit, Lab lab, Path work) {
        this.kit = kit;
        this.lab = lab;
        this.work = work;
    }

    static Finding review(KitFolder kit, Lab lab) {
        try (TemporaryFolder work = TemporaryFolder.create("verify")) {
            return new UnitTestsReview(kit, lab, work.path()).review();
        } catch (IOException | JacksonException e) {
            throw new GraderFault("the tests of " + lab + " cannot be run: " + e.getMessage(), e);
        }
    }

    private Finding review() throws IOException {
        addSources("exercise/src/test/java/gossipkit/");
        addSources("tests/src/test/java/gossipkit/tests/");
        addSources("solution/src/test/java/gossipkit/solution/");
        addSources("solution/src/test/java/gossipkit/solution/checks/");
        LabFileText page = LabFileText.read(kit.instructions(lab).resolve("README.md"));
        Optional<String> examples = WorkedExamples.testOf(page, lab);
        if (examples.isPresent()) {
            origins.put(Files.writeString(work.resolve(WorkedExamples.CLASS + ".java"), examples.get()), page.path());
        }
        if (origins.isEmpty()) {
            return Finding.of(REQUIREMENT, LabReview.NONE, List.of());
        }
        addSources("solution/src/main/java/gossipkit/solution/");
        Path classes = Files.createDirectory(work.resolve("classes"));
        long passed = compile(classes) ? run(classes) : 0;
        return Finding.of(REQUIREMENT, passed + " tests", flaws);
    }

    private void addSources(String parent) {
        CourseFolder.files(kit.rootOf(lab).resolve(parent + lab)).stream()
                .filter(file -> file.toString().endsWith(".java"))
                .forEach(file -> origins.put(file, file));
    }

    private boolean compile(Path classes) throws IOException {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
        // The tests of a lab may use the fixtures of their modules.
        String fixtures = Stream.of("exercise/src/test", "tests/src/test", "solution/src/test", "solution/src/main")
                .flatMap(folder -> Stream.of(kit.rootOf(lab), kit.root())
                        .distinct()
                        .map(root -> root.resolve(folder + "/java").toString()))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> options = new ArrayList<>(List.of(
                "-proc:none", "-parameters", "-d", classes.toString(), "-cp", classPath(), "-sourcepath", fixtures));
        options.addAll(lab.java().compilerOptions());
        try (StandardJavaFileManager files = javac.getStandardFileManager(errors, null, StandardCharsets.UTF_8)) {
            Iterable<? extends JavaFileObject> sources = files.getJavaFileObjectsFromPaths(origins.keySet());
            javac.getTask(Writer.nullWriter(), files, errors, options, null, sources)
                    .call();
            errors.getDiagnostics().stream()
                    .filter(error -> error.getKind() == Diagnostic.Kind.ERROR)
                    .forEach(error -> addFlaw(
                            error.getSource() == null ? kit.solution(lab) : files.asPath(error.getSource()),
                            (int) error.getLineNumber(),
                            error.getMessage(Locale.ENGLISH).replaceFirst("(?s)\\s+location: .*", "")));
        }
        return flaws.isEmpty();
    }

    /** Runs the tests in the folder that Maven would run them in, and returns how many passed. */
    private long run(Path classes) throws IOException {
        Path results = work.resolve("results.json");
        List<String> command = ThisJava.command();
        command.addAll(List.of("-ea", "-Djqwik.database=", "-D" + Subject.PROPERTY + "=gossipkit.solution.*"));
        command.addAll(List.of("-cp", classes + File.pathSeparator + classPath(), UnitTestProcess.class.getName()));
        command.addAll(List.of(classes.toString(), lab.id(), results.toString()));
        Program.Result run = new Program(command)
                .in(kit.rootOf(lab).resolve("solution"))
                .mergingErrors()
                .run();
        if (!run.succeeded() || Files.notExists(results)) {
            throw new IOException(run.output().lines().findFirst().orElse("their process ended early"));
        }
        UnitTestProcess.Results found = WireText.read(Files.readString(results), UnitTestProcess.Results.class);
        found.failures().forEach(failure -> addFlaw(sourceOf(failure.className()), failure.line(), failure.message()));
        return found.passed();
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Path sourceOf(String className) {
        String path = className.replaceFirst("\\$.*", "").replace('.', '/') + ".java";
        return origins.keySet().stream()
                .filter(file -> file.endsWith(path) || file.startsWith(work) && path.endsWith("/" + file.getFileName()))
                .findFirst()
                .orElse(kit.solution(lab));
    }

    private void addFlaw(Path source, int line, String message) {
        String text = Harmless.part(message.strip().replaceAll("\\s+", " "), MESSAGE_CHARS_MAX);
        flaws.add(new Flaw(origins.getOrDefault(source, source), Math.max(0, line), text));
    }
}
