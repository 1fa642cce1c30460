package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file lock that keeps two batches from writing to the same results folder. */
public final class BatchLock implements AutoCloseable {

    public static final String FILE = "batch.lock";

    private final Path out;
    private final FileChannel lockFile;

    /** @throws UsageError if the folder cannot be written to, or another batch is writing to it */
    public BatchLock(Path out) {
        this.out = out;
        this.lockFile = lock(out);
    }

    /** The operating system releases the lock when this process ends, even after a crash. */
    private static FileChannel lock(Path out) {
        try {
            FileChannel file = FileChannel.open(out.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (acquire(file)) {
                return file;
            }
            file.close();
        } catch (IOException e) {
            throw OutputFolder.unwritable(out, e);
        }
        throw new UsageError("another batch is writing to " + out + ": wait for it, or choose another folder");
    }

    private static boolean acquire(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            lockFile.close();
        } catch (IOException e) {
            throw OutputFolder.unwritable(out, e);
        }
    }
}
