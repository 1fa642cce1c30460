package gossipkit.grading.core.process;

import gossipkit.grading.core.base.GraderFault;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** A running process of a submission, found in /proc by the user id that {@link ReservedUser} has reserved for it. */
record UserProcess(int user, long pid) {

    private static final Pattern DEAD = Pattern.compile("(?m)^State:\\s+[ZX]");
    /** Matches a process in a nested PID namespace, which has one id for each level. */
    private static final Pattern IN_NESTED_NAMESPACE = Pattern.compile("(?m)^NSpid:\\s+\\d+\\s+\\d");

    private static final long KILL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * All such processes in this PID namespace. A process in a nested namespace belongs to a grader in a container, or
     * ends with its sandbox.
     */
    static List<UserProcess> all() {
        List<UserProcess> found = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path folder : folders) {
                int user = user(folder);
                if (user >= ReservedUser.FIRST && user <= ReservedUser.LAST && isAliveHere(folder)) {
                    found.add(new UserProcess(
                            user, Long.parseLong(folder.getFileName().toString())));
                }
            }
            return found;
        } catch (IOException e) {
            throw new GraderFault("the processes of submissions cannot be listed: " + e, e);
        }
    }

    /** Kills all processes of a user, even new ones. Returns false if one is still alive after the timeout. */
    static boolean endAllOf(int user) {
        long start = System.nanoTime();
        for (List<UserProcess> left = of(user); !left.isEmpty(); left = of(user)) {
            if (System.nanoTime() - start > KILL_TIMEOUT_NANOS) {
                return false;
            }
            left.forEach(process -> ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly));
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    private static List<UserProcess> of(int user) {
        return all().stream().filter(process -> process.user() == user).toList();
    }

    private static int user(Path folder) {
        try {
            return (Integer) Files.getAttribute(folder, "unix:uid");
        } catch (IOException ended) {
            return -1;
        }
    }

    /** Excludes zombies, which stay listed until they are reaped. In a container that may never happen. */
    private static boolean isAliveHere(Path folder) {
        try {
            String status = Files.readString(folder.resolve("status"));
            return !DEAD.matcher(status).find()
                    && !IN_NESTED_NAMESPACE.matcher(status).find();
        } catch (IOException ended) {
            return false;
        }
    }
}
