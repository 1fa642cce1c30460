package gossipkit.grading.core.base;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.commons.io.function.IORunnable;

/**
 * Retries a file operation on Windows, which cannot move, replace or delete a file that another program has open. A
 * virus scanner opens each new file, and a killed process releases its files a moment late.
 */
public final class BusyFile {

    private static final int TRIES = OperatingSystem.WINDOWS.isCurrent() ? 40 : 1;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private BusyFile() {}

    /** Makes the change as soon as the file is free. Gives up after two seconds, or at once on another error. */
    public static void retry(IORunnable change) throws IOException {
        retry(change, TRIES);
    }

    static void retry(IORunnable change, int tries) throws IOException {
        for (int tried = 1; ; tried++) {
            try {
                change.run();
                return;
            } catch (FileSystemException refused) {
                if (tried == tries || !mayBeOpen(refused)) {
                    throw refused;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /** Whether an open file can cause the failure on Windows. A sharing violation has no class of its own. */
    static boolean mayBeOpen(IOException failure) {
        return failure instanceof AccessDeniedException
                || failure instanceof DirectoryNotEmptyException
                || failure.getClass() == FileSystemException.class;
    }
}
