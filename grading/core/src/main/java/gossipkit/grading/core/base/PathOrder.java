package gossipkit.grading.core.base;

import java.nio.file.Path;
import java.util.Comparator;

/** The natural order of paths ignores case on Windows, and so would change reports and checksums. */
public final class PathOrder {

    /** The same order on every system. */
    public static final Comparator<Path> PORTABLE = Comparator.comparing(PathOrder::withSlashes);

    private PathOrder() {}

    /** The path with {@code /} between its parts. */
    public static String withSlashes(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }
}
