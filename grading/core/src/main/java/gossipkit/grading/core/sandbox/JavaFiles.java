package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.process.ChildEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Lists what a sandbox must show so that Java can start in it. The list names no folder of the system, such as
 * {@code /usr/lib}, because the kit, a course or submissions may lie there.
 */
final class JavaFiles {

    /** A path in the output of {@code ldd}, which is followed by an address in parentheses. */
    private static final Pattern LIBRARY = Pattern.compile("/.+(?= \\()");

    /** The parts of a Java that need libraries of the system. With the last two, an imported test reads images. */
    private static final List<String> BINARIES =
            List.of("bin/java", "lib/server/libjvm.so", "lib/libzip.so", "lib/libjavajpeg.so", "lib/liblcms.so");

    private JavaFiles() {}

    /**
     * The two folders that a JVM reads, its launcher, and the shared libraries and locale that it loads.
     *
     * @param java the home of the Java
     * @param starter the program that starts Java inside the sandbox. It is listed too, with its libraries
     * @throws IOException if {@code ldd} cannot be run
     */
    static List<Path> of(Path java, Path starter) throws IOException {
        Path launcher = java.resolve("bin/java");
        Set<Path> needed = new LinkedHashSet<>(List.of(launcher, java.resolve("lib"), java.resolve("conf"), starter));
        needed.addAll(librariesOf(starter));
        for (String binary : BINARIES) {
            needed.addAll(librariesOf(java.resolve(binary)));
        }
        ChildEnvironment.localeFile().ifPresent(needed::add);
        return List.copyOf(needed);
    }

    /** One binary at a time, because musl's {@code ldd} ignores further arguments. */
    private static List<Path> librariesOf(Path binary) throws IOException {
        String listing = ChildEnvironment.program(List.of("ldd", binary.toString()))
                .run()
                .output();
        return LIBRARY.matcher(listing)
                .results()
                .map(library -> Path.of(library.group()).normalize())
                .toList();
    }
}
