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
 * A user id that one process of a submission has for itself on this machine. All that this process starts has it too,
 * also when its parent has ended: so all of it can be found and killed.
 */
public final class OwnUser implements AutoCloseable {

    /** Stands for the number in the command line of a sandbox. */
    public static final String ID = "{own user}";

    /** Systems give these numbers to nobody, and containers with 65,536 users have them too. */
    static final int FIRST = 60_706;

    static final int LAST = 61_183;

    /**
     * Its byte N is locked while user N is taken. When a grader ends, in whatever way, the system unlocks its bytes.
     */
    private static final Path LOCKS = Path.of("/run/gossipkit-users");

    private final int id;
    private final FileLock lock;

    private OwnUser(int id, FileLock lock) {
        this.id = id;
        this.lock = lock;
    }

    /** Opened once and never closed: that would unlock all bytes of this process. */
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

    /**
     * A user for that command, if there is an {@link #ID} in it.
     *
     * @throws GraderFault if none is free
     */
    static Optional<OwnUser> neededBy(List<String> command) {
        return command.contains(ID) ? Optional.of(take()) : Optional.empty();
    }

    private static OwnUser take() {
        endWhatKilledGradersLeft();
        int count = LAST - FIRST + 1;
        // Containers do not see each other's locks, but the limit on a user's processes counts those in all of them.
        int start = ThreadLocalRandom.current().nextInt(count);
        return IntStream.range(start, start + count)
                .mapToObj(number -> take(FIRST + number % count))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new GraderFault("no user id from " + FIRST + " to " + LAST + " is free"));
    }

    /** That one, if no submission has it and no real user. */
    static Optional<OwnUser> take(int id) {
        return isNobody(id) ? lock(id) : Optional.empty();
    }

    private static void endWhatKilledGradersLeft() {
        UserProcess.all().stream()
                .map(UserProcess::user)
                .distinct()
                .map(OwnUser::lock)
                .flatMap(Optional::stream)
                .forEach(OwnUser::close);
    }

    private static Optional<OwnUser> lock(int id) {
        try {
            return Optional.ofNullable(Locks.FILE.tryLock(id, 1, false)).map(lock -> new OwnUser(id, lock));
        } catch (OverlappingFileLockException takenByThisProcess) {
            return Optional.empty();
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    private static GraderFault unavailable(IOException why) {
        return new GraderFault("a user id for a submission cannot be reserved: " + why, why);
    }

    /** Whether the number exists and no real user has it: then the owner of a file has no name but the number. */
    private static boolean isNobody(int id) {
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

    /** That command with the number in it. */
    public List<String> in(List<String> command) {
        return command.stream()
                .map(word -> word.equals(ID) ? Integer.toString(id) : word)
                .toList();
    }

    /** Kills all processes of this user. Only when none is left can another submission get it. Twice does no harm. */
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
