package gossipkit.grading.compat;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UsageError;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Finds what {@code kit upgrade} could not rewrite, by compiling the sources against this kit. It runs no code. */
final class CompileErrors {

    private static final String MAIN = "src/main/java";
    private static final String TEST = "src/test/java";

    private CompileErrors() {}

    /** One line for each error in the sources of the folder. */
    static List<String> in(Path folder, Function<Path, String> displayName) throws IOException {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        if (javac == null) {
            throw new UsageError("this Java has no compiler: install a JDK, 17 or newer");
        }
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = javac.getStandardFileManager(found, Locale.ROOT, StandardCharsets.UTF_8);
                TemporaryFolder classes = TemporaryFolder.create("upgrade")) {
            List<Path> sources = PathOrder.list(folder, file -> file.toString().endsWith(".java"));
            List<String> options = List.of(
                    "-proc:none",
                    "-implicit:none",
                    "-Xprefer:source",
                    "-d",
                    classes.path().toString(),
                    "-classpath",
                    System.getProperty("java.class.path"),
                    "-sourcepath",
                    sourcePath(folder));
            javac.getTask(null, files, found, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
        }
        return found.getDiagnostics().stream()
                .filter(one -> one.getKind() == Diagnostic.Kind.ERROR && one.getSource() != null)
                // The file may have any encoding. Maven and the grader each have their own rules for that.
                .filter(one -> !one.getCode().equals("compiler.err.illegal.char")
                        && !one.getCode().equals("compiler.err.unmappable.char"))
                .map(one -> displayName.apply(Path.of(one.getSource().toUri())) + ", line " + one.getLineNumber() + ": "
                        + one.getMessage(Locale.ROOT).replaceAll("\\s*\\R\\s*", "; "))
                .toList();
    }

    /** The sources of the Maven module around that folder, which the kit may have been built without. */
    private static String sourcePath(Path folder) {
        return Stream.iterate(folder, above -> above != null, Path::getParent)
                .filter(above -> above.endsWith(MAIN) || above.endsWith(TEST))
                .limit(1)
                .flatMap(root ->
                        Stream.of(root, root.resolve("../../..").normalize().resolve(MAIN)))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
