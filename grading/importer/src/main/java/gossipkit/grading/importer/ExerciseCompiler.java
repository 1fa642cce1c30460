package gossipkit.grading.importer;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.importer.building.CompileFailure;
import gossipkit.tests.Checks;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;

/** Compiles the sources of a teacher's project against its libraries, so that their trees know their types. */
record ExerciseCompiler(List<Path> libraries, JavaRelease release) {

    /** The class path for the tests of an imported project: the kit's test libraries and annotations. */
    static List<Path> classPath() {
        return Stream.concat(
                        TestLibrary.jars(List.of(TestLibrary.values())).stream(),
                        Stream.of(CodeSources.of(Checks.class)))
                .toList();
    }

    /** @throws CompileFailure for the first error */
    Map<ExerciseSource, JavaText> analyze(Collection<ExerciseSource> sources) throws IOException, CompileFailure {
        List<ExerciseSource> namedCompact = sources.stream()
                .filter(one -> one.isCompact() && sources.stream().anyMatch(other -> other != one && other.uses(one)))
                .toList();
        if (namedCompact.isEmpty()) {
            return analyzeTogether(sources);
        }
        // Tests can name the class of a compact source file only if it is compiled before them, as in any build.
        Set<ExerciseSource> first = GraphSearch.from(
                namedCompact, one -> sources.stream().filter(one::uses).toList());
        Map<ExerciseSource, JavaText> trees = analyzeTogether(first);
        try (TemporaryFolder classes = TemporaryFolder.create("compact")) {
            task(first, new DiagnosticCollector<>(), "-d", classes.path().toString())
                    .generate();
            List<Path> withClasses = new ArrayList<>(libraries);
            withClasses.add(classes.path());
            List<ExerciseSource> rest = new ArrayList<>(sources);
            rest.removeAll(namedCompact);
            if (!rest.isEmpty()) {
                trees.putAll(new ExerciseCompiler(withClasses, release).analyzeTogether(rest));
            }
        }
        return trees;
    }

    private Map<ExerciseSource, JavaText> analyzeTogether(Collection<ExerciseSource> sources)
            throws IOException, CompileFailure {
        DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        Map<ExerciseSource, JavaText> trees = run(sources, messages);
        Optional<Diagnostic<? extends JavaFileObject>> error = JavaText.firstError(messages);
        if (error.isPresent()) {
            throw new CompileFailure(error.get(), release, releaseWithout(error.get(), sources));
        }
        return trees;
    }

    /** The first newer release that does not have that error. */
    private Optional<JavaRelease> releaseWithout(
            Diagnostic<? extends JavaFileObject> error, Collection<ExerciseSource> sources) throws IOException {
        for (JavaRelease newer : JavaRelease.values()) {
            if (newer.number() > release.number()) {
                DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
                new ExerciseCompiler(libraries, newer).run(sources, messages);
                if (messages.getDiagnostics().stream()
                        .filter(one -> one.getKind() == Diagnostic.Kind.ERROR)
                        .noneMatch(one -> CompileFailure.placeOf(one).equals(CompileFailure.placeOf(error)))) {
                    return Optional.of(newer);
                }
            }
        }
        return Optional.empty();
    }

    private Map<ExerciseSource, JavaText> run(
            Collection<ExerciseSource> sources, DiagnosticCollector<JavaFileObject> messages) throws IOException {
        JavacTask task = task(sources, messages);
        Iterator<? extends CompilationUnitTree> units = task.parse().iterator();
        if (JavaText.firstError(messages).isEmpty()) {
            task.analyze();
        }
        Map<ExerciseSource, JavaText> trees = new HashMap<>();
        sources.forEach(one -> trees.put(one, new JavaText(one.text(), units.next(), task)));
        return trees;
    }

    private JavacTask task(
            Collection<ExerciseSource> sources, DiagnosticCollector<JavaFileObject> messages, String... more) {
        List<String> options = ThisJava.compilerOptions(release);
        String classPath = Stream.concat(classPath().stream(), libraries.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        options.addAll(List.of("-sourcepath", "", "-cp", classPath));
        options.addAll(List.of(more));
        return JavaText.newTask(
                sources.stream()
                        .map(one -> JavaText.file(one.file(), one.text()))
                        .toList(),
                options,
                messages);
    }
}
