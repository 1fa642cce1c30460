package gossipkit.grading.kit;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The programs that some tests need. Without one its tests are skipped, and the build says so at its end. */
public final class Programs {

    /** Tests run in several JVMs, so they leave their notes in a file. The build deletes it before the tests. */
    private static final Path MISSING = Path.of("target/missing-programs.txt");

    private Programs() {}

    /** The first of those programs that is on the PATH. Skips the test if there is none. */
    public static Path require(String name, String... alternatives) {
        return find(name, alternatives).orElseGet(() -> skipWithout(name));
    }

    /** As {@link #require}, but the test fails if that variable of the environment is {@code required}. */
    public static Path requireIf(String variable, String name, String... alternatives) {
        if ("required".equals(System.getenv(variable))
                && find(name, alternatives).isEmpty()) {
            fail(name + " is not on the PATH (" + variable + "=required)");
        }
        return require(name, alternatives);
    }

    /** Skips the test, because that program is missing or does not work here. */
    public static <T> T skipWithout(String name) {
        try {
            Files.writeString(MISSING, name + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return abort("this machine has no usable " + name);
    }

    private static Optional<Path> find(String name, String... alternatives) {
        return Stream.concat(Stream.of(name), Stream.of(alternatives))
                .flatMap(one -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .map(folder -> new File(folder, one)))
                .filter(File::canExecute)
                .map(File::toPath)
                .findFirst();
    }

    /** The last step of the build. */
    public static void main(String[] arguments) throws IOException {
        if (Files.exists(MISSING)) {
            System.out.println(summary(Files.readAllLines(MISSING)));
        }
    }

    static String summary(List<String> missing) {
        return "[WARNING] Skipped the tests that need a program which is missing or unusable here: "
                + String.join(", ", new TreeSet<>(missing));
    }
}
