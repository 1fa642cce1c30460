package gossipkit.grading.core.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sorts and names paths alike on every system. Windows ignores case, which would change reports and checksums. */
public final class PathOrder {

    public static final Comparator<Path> PORTABLE = Comparator.comparing(PathOrder::withSlashes);

    private PathOrder() {}

    public static String withSlashes(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /** The path of a file inside a folder, with slashes. */
    public static String nameIn(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }

    public static List<Path> list(Path folder, Predicate<Path> wanted) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(wanted).sorted(PORTABLE).toList();
        }
    }

    /** The path from a folder to a file. It is relative where possible, so that both can move together. */
    public static Path between(Path folder, Path file) {
        Path from = folder.toAbsolutePath().normalize();
        Path to = file.toAbsolutePath().normalize();
        return from.getRoot().equals(to.getRoot()) ? from.relativize(to) : to;
    }
}
