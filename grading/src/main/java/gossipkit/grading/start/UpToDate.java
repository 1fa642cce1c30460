package gossipkit.grading.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells {@code kit.cmd} whether a checkout must be built again: cmd cannot compare the times of files. */
public final class UpToDate {

    private UpToDate() {}

    /** Exits with 0 if no source is newer than the last build. The argument is the root of the checkout. */
    public static void main(String[] arguments) throws IOException {
        System.exit(isBuilt(Path.of(arguments[0])) ? 0 : 1);
    }

    static boolean isBuilt(Path root) throws IOException {
        Path stamp = root.resolve("grading/target/kit.stamp");
        return Files.exists(stamp)
                && !BuildInputs.of(root).hasChangedSince(Files.getLastModifiedTime(stamp), _ -> true);
    }
}
