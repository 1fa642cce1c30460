package gossipkit.grading.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells {@code kit.cmd} whether a checkout must be built again: cmd cannot compare the times of files. */
public final class UpToDate {

    private UpToDate() {}

    /** Exits with 0 if no source is newer than the last build. The argument is the root of the checkout. */
    public static void main(String[] arguments) throws IOException {
        System.exit(isBuilt(Path.of(arguments[0])) ? 0 : 1);
    }

    /** Ignores the learner's classes and the reference, which are not part of the built kit. */
    static boolean isBuilt(Path root) throws IOException {
        Path stamp = root.resolve("grading/target/kit.stamp");
        Path starters = root.resolve("exercise/src/main/java/gossipkit/exercise");
        return Files.exists(stamp)
                && !hasChanged(root, Files.getLastModifiedTime(stamp), path -> !path.startsWith(starters));
    }

    /** Whether an input is newer than the build. Folders count too, since removing a file changes their time. */
    static boolean hasChanged(Path root, FileTime built, Predicate<Path> isRelevant) throws IOException {
        for (Path input : inputs(root)) {
            try (Stream<Path> newer = Files.find(
                    input,
                    Integer.MAX_VALUE,
                    (path, attributes) -> attributes.lastModifiedTime().compareTo(built) > 0)) {
                if (newer.anyMatch(isRelevant)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The poms and the main sources of the modules that the launcher builds. */
    static List<Path> inputs(Path root) throws IOException {
        List<Path> modules = new ArrayList<>();
        Stream.of("", "exercise", "tests", "mutants", "grading")
                .map(root::resolve)
                .forEach(modules::add);
        try (Stream<Path> graderModules = Files.list(root.resolve("grading"))) {
            graderModules.forEach(modules::add);
        }
        return modules.stream()
                .flatMap(module -> Stream.of(module.resolve("pom.xml"), module.resolve("src/main")))
                .filter(Files::exists)
                .toList();
    }
}
