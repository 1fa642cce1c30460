package gossipkit.grading.core.compiler;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import org.apache.commons.io.function.IOFunction;

/** javac in this JVM, from memory to memory. No annotation processors: nothing of what it compiles runs here. */
public final class Javac {

    private static final List<String> OPTIONS = List.of("-proc:none", "-implicit:none", "-nowarn", "-Xmaxerrs", "1000");

    private final JavaCompiler compiler;
    private final List<String> options;

    /**
     * @param compiler null where Java comes without one
     * @param debug the options that say what class files tell about their sources
     */
    public Javac(JavaCompiler compiler, String... debug) {
        this.compiler = compiler;
        this.options = Stream.of(OPTIONS, List.of(debug)).flatMap(List::stream).toList();
    }

    /** What is asked of sources before their types are resolved. */
    @FunctionalInterface
    public interface Inspection {
        void inspect(Iterable<? extends CompilationUnitTree> units) throws Ungradable;

        /** Looks at a file whose names are resolved. It may report errors through javac. */
        default void inspectResolved(JavacTask task, CompilationUnitTree unit) {
            // Most inspections need only the syntax.
        }

        /** An inspection of resolved files alone. */
        static Inspection afterAnalysis(BiConsumer<JavacTask, CompilationUnitTree> action) {
            return new Inspection() {
                @Override
                public void inspect(Iterable<? extends CompilationUnitTree> units) {
                    // The syntax does not tell what a name means.
                }

                @Override
                public void inspectResolved(JavacTask task, CompilationUnitTree unit) {
                    action.accept(task, unit);
                }
            };
        }
    }

    /**
     * The class files, by binary name.
     *
     * @param world what javac sees, and where it writes
     * @param messages gets the errors
     * @throws Ungradable if the sources do not compile or pass the inspection, or there is no compiler here
     */
    public SortedMap<String, byte[]> compile(
            SubjectSources sources,
            IOFunction<StandardJavaFileManager, MemoryFiles> world,
            Inspection inspection,
            CompilerMessages messages)
            throws Ungradable {
        if (compiler == null) {
            throw new Ungradable(
                    Verdict.GRADER_ERROR, sources.name(), "this Java has no compiler: " + SearchPath.INSTALL_JDK);
        }
        return DeepStack.call(() -> compileHere(sources, world, inspection, messages));
    }

    private SortedMap<String, byte[]> compileHere(
            SubjectSources sources,
            IOFunction<StandardJavaFileManager, MemoryFiles> world,
            Inspection inspection,
            CompilerMessages messages)
            throws Ungradable {
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(messages, Locale.ENGLISH, StandardCharsets.UTF_8)) {
            return compileIn(sources, world.apply(files), inspection, messages);
        } catch (IOException | StackOverflowError | OutOfMemoryError | RuntimeException e) {
            throw new Ungradable(Verdict.NOT_COMPILED, sources.name(), surrender(e));
        }
    }

    private SortedMap<String, byte[]> compileIn(
            SubjectSources sources, MemoryFiles files, Inspection inspection, CompilerMessages messages)
            throws IOException, Ungradable {
        List<SourceText> texts = sources.files().entrySet().stream()
                .map(file -> new SourceText(file.getKey(), file.getValue()))
                .toList();
        List<String> all = new ArrayList<>(options);
        all.addAll(sources.lab().java().compilerOptions());
        JavacTask task = (JavacTask) compiler.getTask(Writer.nullWriter(), files, messages, all, null, texts);
        Iterable<? extends CompilationUnitTree> units = task.parse();
        units.forEach(DeepStack::requireRoomFor);
        stopAtErrors(sources, messages);
        inspection.inspect(units);
        task.analyze();
        stopAtErrors(sources, messages);
        units.forEach(unit -> inspection.inspectResolved(task, unit));
        stopAtErrors(sources, messages);
        task.generate();
        stopAtErrors(sources, messages);
        return files.classes();
    }

    private static void stopAtErrors(SubjectSources sources, CompilerMessages messages) throws Ungradable {
        if (!messages.isEmpty()) {
            throw new Ungradable(Verdict.NOT_COMPILED, sources.name(), messages.shown());
        }
    }

    private static String surrender(Throwable failure) {
        // javac may wrap what it died of.
        Throwable cause =
                failure instanceof IllegalStateException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof StackOverflowError) {
            return "javac ran out of stack: an expression or a type is nested too deeply";
        }
        if (cause instanceof OutOfMemoryError) {
            return "javac ran out of memory: a constant or a type grows without bound";
        }
        return "javac failed: " + cause;
    }
}
