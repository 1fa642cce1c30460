package gossipkit.grading.instructor.importing;

import com.github.javaparser.ast.body.TypeDeclaration;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.io.Writer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** The Java files of an exercise as its author wrote them, compiled. */
final class ExerciseFolder implements AutoCloseable {

    private static final Pattern NOT_A_SOURCE =
            Pattern.compile("(target|build|out|bin)/.*|(.*/)?(\\..*|(module|package)-info\\.java)");
    private static final Pattern TEST_LIBRARY = Pattern.compile("\\b(org\\.junit|net\\.jqwik|org\\.assertj)\\.");
    private static final Pattern JUNIT_4 =
            Pattern.compile("import\\s+(static\\s+)?(org\\.junit\\.[A-Z*]|junit\\.framework)");

    private final Path root;
    private final URLClassLoader loader;
    private final SortedMap<String, Source> sources = new TreeMap<>();

    /**
     * A top-level type.
     *
     * @param file its path in the folder
     * @param text a file with this type alone
     */
    record Source(String file, Class<?> type, JavaText text) {

        String name() {
            return type.getSimpleName();
        }

        boolean isInTestFolder() {
            return file.matches("(.*/)?tests?/.*");
        }

        boolean isOfTests() {
            return isInTestFolder() || TEST_LIBRARY.matcher(text.text()).find();
        }
    }

    /**
     * @param classes an empty folder to compile into
     * @throws UsageError if there are no sources, or they do not compile
     */
    ExerciseFolder(Path root, Path classes) throws IOException {
        this.root = root;
        SortedMap<String, String> texts = read();
        compile(texts, classes);
        this.loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
        texts.forEach(this::add);
    }

    private SortedMap<String, String> read() throws IOException {
        if (!Files.isDirectory(root)) {
            throw new UsageError(
                    root + " is no folder: name the folder with the interface, the reference and the tests");
        }
        SortedMap<String, String> texts = new TreeMap<>();
        CodeSources.filesIn(root.toRealPath()).forEach((name, file) -> {
            if (name.endsWith(".java") && !NOT_A_SOURCE.matcher(name).matches()) {
                texts.put(name, TextFile.read(file));
            }
        });
        if (texts.isEmpty()) {
            throw new UsageError("there is no Java file in " + root);
        }
        texts.forEach((name, text) -> {
            if (JUNIT_4.matcher(text).find()) {
                throw new UsageError(root.resolve(name)
                        + " uses JUnit 4, but the kit runs JUnit 5: import org.junit.jupiter.api.Test"
                        + " and org.junit.jupiter.api.Assertions, and write @BeforeEach for @Before");
            }
        });
        return texts;
    }

    private void compile(SortedMap<String, String> texts, Path classes) {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        if (javac == null) {
            throw new UsageError("this Java has no compiler: install a JDK");
        }
        List<String> options =
                new ArrayList<>(ThisJava.compilerOptions(Labs.java().ofCourse()));
        options.addAll(
                List.of("-cp", System.getProperty("java.class.path"), "-sourcepath", "", "-d", classes.toString()));
        DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        List<JavaFileObject> files = new ArrayList<>();
        texts.forEach((name, text) ->
                files.add(new SimpleJavaFileObject(root.resolve(name).toUri(), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return text;
                    }
                }));
        javac.getTask(Writer.nullWriter(), null, messages, options, null, files).call();
        for (Diagnostic<? extends JavaFileObject> message : messages.getDiagnostics()) {
            if (message.getKind() == Diagnostic.Kind.ERROR) {
                String place = message.getSource() == null
                        ? root.toString()
                        : Path.of(message.getSource().toUri()) + ", line " + message.getLineNumber();
                String cause = message.getMessage(Locale.ENGLISH).replaceAll("\\s+", " ");
                throw new UsageError(place + ": does not compile: " + cause
                        + (cause.contains("does not exist")
                                ? ". An exercise can use the JDK, and its tests JUnit 5, jqwik and AssertJ"
                                : ""));
            }
        }
    }

    private void add(String file, String text) {
        JavaText whole = JavaText.parse(file, text);
        String prefix = whole.unit()
                .getPackageDeclaration()
                .map(one -> one.getNameAsString() + ".")
                .orElse("");
        for (TypeDeclaration<?> type : whole.unit().getTypes()) {
            List<JavaText.Edit> withoutOthers = whole.unit().getTypes().stream()
                    .filter(other -> other != type)
                    .map(other -> new JavaText.Edit(
                            other.getComment().map(whole::start).orElse(whole.start(other)), whole.end(other), ""))
                    .map(cut -> new JavaText.Edit(
                            cut.start(),
                            cut.end(),
                            whole.text().substring(cut.start(), cut.end()).replaceAll("[^\n]", "")))
                    .toList();
            Source source = new Source(
                    file, load(prefix + type.getNameAsString()), JavaText.parse(file, whole.with(withoutOthers)));
            Source other = sources.put(source.name(), source);
            if (other != null) {
                throw new UsageError(other.file() + " and " + file + " both declare a type " + source.name()
                        + ": rename one, or remove it");
            }
        }
    }

    private Class<?> load(String name) {
        try {
            Class<?> type = Class.forName(name, false, loader);
            if (type.getClassLoader() != loader) {
                throw new UsageError("the kit has a class " + name + " itself: give the exercise a package of its own");
            }
            return type;
        } catch (ClassNotFoundException e) {
            throw new GraderFault(name + " was compiled, but cannot be loaded", e);
        }
    }

    Path root() {
        return root;
    }

    /** All top-level types, by name. */
    Collection<Source> sources() {
        return sources.values();
    }

    /** The top-level type that this one is, or is nested in; empty for a type of the JDK or of a library. */
    Optional<Source> sourceOf(Class<?> type) {
        return type.getClassLoader() == loader
                ? Optional.ofNullable(sources.get(type.getNestHost().getSimpleName()))
                : Optional.empty();
    }

    /** Those types and all that they use, directly or not. What a type in {@code ends} uses is not followed. */
    Set<Source> reachedFrom(Collection<Source> start, Predicate<Source> ends) {
        Set<Source> reached = new TreeSet<>(Comparator.comparing(Source::name));
        Deque<Source> next = new ArrayDeque<>(start);
        while (!next.isEmpty()) {
            Source one = next.remove();
            if (reached.add(one) && !ends.test(one)) {
                one.text().words().stream()
                        .filter(sources::containsKey)
                        .map(sources::get)
                        .forEach(next::add);
            }
        }
        return reached;
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
