package gossipkit.grading.importer.migration;

import gossipkit.grading.core.base.BusyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Changes of a teacher's files that happen whole or not at all. The caller holds the migration's lock. */
final class AtomicFiles {

    private AtomicFiles() {}

    static void rename(Path from, Path to) throws IOException {
        BusyFile.retry(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    /** The file keeps its permissions. A course ignores what an interruption leaves, since its name has a dot. */
    static void replace(Path file, String text) throws IOException {
        Path target = file.toRealPath();
        Path unfinished = target.resolveSibling(".migrating");
        try {
            Files.copy(target, unfinished, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            Files.writeString(unfinished, text);
            rename(unfinished, target);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }
}
