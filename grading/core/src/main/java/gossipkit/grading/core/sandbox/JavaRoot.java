package gossipkit.grading.core.sandbox;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A folder with a Java, what that needs of the system, and nothing else: the root of all files for a process that is
 * locked into it. That takes no right to mount, which most containers do not have.
 */
final class JavaRoot {

    /** Gives up all rights; it is there too since only root can be locked in. */
    static final Path SETPRIV = Path.of("/usr/bin/setpriv");

    private static final Set<String> FOR_COMPILERS = Set.of("src.zip", "ct.sym");

    private final Path root;

    private JavaRoot(Path root) {
        this.root = root;
    }

    /**
     * Fills a new folder. Everything has the same path in it as outside.
     *
     * @param java the home of the Java
     * @param files what it is to run
     * @throws IOException if something is not there, or there is no room
     */
    static void write(Path root, Path java, Path files) throws IOException {
        JavaRoot made = new JavaRoot(root);
        for (Path needed : JavaFiles.of(java, SETPRIV)) {
            made.add(needed);
        }
        made.add(files);
        // From this link a Java learns where its libraries are.
        Path self = Files.createDirectories(root.resolve("proc/self"));
        Files.createSymbolicLink(self.resolve("exe"), java.resolve("bin/java"));
        made.openFolders();
    }

    private void add(Path place) throws IOException {
        try (Stream<Path> all = Files.walk(place, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Path copy = root.resolve(file.subpath(0, file.getNameCount()));
                if (!Files.exists(copy)
                        && !FOR_COMPILERS.contains(file.getFileName().toString())) {
                    Files.createDirectories(copy.getParent());
                    copy(file.toRealPath(), copy);
                }
            }
        }
    }

    /** A second name for the same file costs nothing, but goes no further than its disk. */
    private static void copy(Path file, Path copy) throws IOException {
        try {
            Files.createLink(copy, file);
        } catch (IOException | UnsupportedOperationException anotherDisk) {
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private void openFolders() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path folder : all.filter(Files::isDirectory).toList()) {
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
    }
}
