import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Finds the sources of a module that {@code exempt.txt} does not name, fails on javac's warnings in the main ones, and
 * tells Checkstyle to skip all others. Fixed patterns could not do this: a moved file stays exempt, but a new file with
 * an old name is not.
 *
 * <p>Runs in the module's folder. Arguments: the root of the kit, the Java release, and the module's class path.
 */
public final class NewSources {

    private static final Path OUTPUT = Path.of("target/lint");

    private final Set<Path> exempt;
    private final Set<Path> movedNames;

    private NewSources(Path root) throws IOException {
        exempt = Files.readAllLines(root.resolve(".ci/lint/exempt.txt")).stream()
                .filter(line -> line.endsWith(".java"))
                .map(root::resolve)
                .collect(Collectors.toSet());
        movedNames =
                exempt.stream().filter(Files::notExists).map(Path::getFileName).collect(Collectors.toSet());
    }

    public static void main(String[] arguments) throws IOException {
        NewSources sources = new NewSources(Path.of(arguments[0]).toRealPath());
        List<Path> main = sources.in(Path.of("src/main/java"));
        List<Path> tests = sources.in(Path.of("src/test/java"));
        Files.createDirectories(OUTPUT);
        tellCheckstyle(Stream.concat(main.stream(), tests.stream()));
        System.exit(main.isEmpty() ? 0 : compile(main, arguments[1], arguments[2]));
    }

    private List<Path> in(Path folder) throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        Path module = Path.of("").toRealPath();
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !exempt.contains(module.resolve(file)) && !movedNames.contains(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    private static void tellCheckstyle(Stream<Path> files) throws IOException {
        String linted = files.map(file -> Pattern.quote(file.toString())).collect(Collectors.joining("|"));
        Properties properties = new Properties();
        properties.setProperty("skipped", "^(?!.*[/\\\\](" + linted + ")$)");
        try (Writer out = Files.newBufferedWriter(OUTPUT.resolve("checkstyle.properties"))) {
            properties.store(out, null);
        }
    }

    private static int compile(List<Path> files, String release, String classPath) {
        List<String> options = new ArrayList<>(List.of("-Xlint:all,-options,-path", "-Werror", "-proc:none"));
        options.addAll(List.of("--release", release, "-encoding", "UTF-8", "-cp", classPath, "-d", OUTPUT.toString()));
        files.forEach(file -> options.add(file.toString()));
        return ToolProvider.getSystemJavaCompiler().run(null, null, null, options.toArray(String[]::new));
    }
}
