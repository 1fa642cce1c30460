package gossipkit.grading.core.process;

import gossipkit.grading.core.base.GraderFault;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * A Unix user id that is reserved for one process of a submission. All its descendants have the same id, even after
 * their parent has ended, so the grader can find and kill them all.
 */
public final class ReservedUser implements AutoCloseable {

    /** The placeholder for the user id in a sandbox's command line. */
    public static final String ID = "{own user}";

    /** Systems leave this range unassigned, and it also exists in containers with only 65,536 ids. */
    static final int FIRST = 60_706;

    static final int LAST = 61_183;

    /** Byte N of this file is locked while user N is taken. The system releases a grader's locks however it ends. */
    private static final Path LOCKS = Path.of("/run/gossipkit-users");

    private final int id;
    private final FileLock lock;

    private ReservedUser(int id, FileLock lock) {
        this.id = id;
        this.lock = lock;
    }

    /** The file is never closed, because closing it would release all locks of this process. */
    private static final class Locks {
        private static final FileChannel FILE = open();

        private static FileChannel open() {
            try {
                return FileChannel.open(LOCKS, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            } catch (IOException e) {
                throw unavailable(e);
            }
        }
    }

    /** Reserves a user if the command has an {@link #ID}. Throws a {@link GraderFault} if no id is free. */
    static Optional<ReservedUser> neededBy(List<String> command) {
        return command.contains(ID) ? Optional.of(take()) : Optional.empty();
    }

    private static ReservedUser take() {
        killOrphanedProcesses();
        int count = LAST - FIRST + 1;
        // Containers do not see each other's locks, but the limit on a user's processes counts those in all of them.
        int start = ThreadLocalRandom.current().nextInt(count);
        return IntStream.range(start, start + count)
                .mapToObj(number -> take(FIRST + number % count))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new GraderFault("no user id from " + FIRST + " to " + LAST + " is free"));
    }

    /** Reserves the id, unless a submission or a real user has it. */
    static Optional<ReservedUser> take(int id) {
        return isUnassigned(id) ? lock(id) : Optional.empty();
    }

    /** If a user id has processes but is not locked, its grader was killed. Closing the id kills them. */
    private static void killOrphanedProcesses() {
        UserProcess.all().stream()
                .map(UserProcess::user)
                .distinct()
                .map(ReservedUser::lock)
                .flatMap(Optional::stream)
                .forEach(ReservedUser::close);
    }

    private static Optional<ReservedUser> lock(int id) {
        try {
            return Optional.ofNullable(Locks.FILE.tryLock(id, 1, false)).map(lock -> new ReservedUser(id, lock));
        } catch (OverlappingFileLockException takenByThisProcess) {
            return Optional.empty();
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    private static GraderFault unavailable(IOException why) {
        return new GraderFault("a user id for a submission cannot be reserved: " + why, why);
    }

    /** Whether the id is valid and no real user has it. The name of a file's owner is then just the number. */
    private static boolean isUnassigned(int id) {
        try {
            Path file = Files.createTempFile("gossipkit-user", null);
            try {
                Files.setAttribute(file, "unix:uid", id);
                return Files.getOwner(file).getName().equals(Integer.toString(id));
            } catch (IOException noSuchNumber) {
                return false;
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    int id() {
        return id;
    }

    public List<String> in(List<String> command) {
        return command.stream()
                .map(word -> word.equals(ID) ? Integer.toString(id) : word)
                .toList();
    }

    /** Kills all processes of this user, and frees the id only if none is left. A second call does no harm. */
    @Override
    public synchronized void close() {
        if (!lock.isValid() || !UserProcess.endAllOf(id)) {
            return;
        }
        try {
            lock.release();
        } catch (IOException e) {
            throw unavailable(e);
        }
    }
}
