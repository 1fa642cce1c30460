package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.process.ProcFs;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.process.ReservedUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the thread that calls a submission on one core, together with the thread that answers it. They take
 * turns, and to wake one another across cores costs more than most calls do.
 */
final class OneCore {

    /** What Linux says of the thread that reads it: its number, its name in brackets, and more. */
    private static final Path THREAD = Path.of("/proc/thread-self/stat");

    /** The core that it runs on, counted from what follows the name. */
    private static final int CORE = 36;

    private OneCore() {}

    /**
     * Ties the current thread to the core that it runs on now, if it is a {@link SubjectThread}, and the main thread of
     * a JVM too. Its compiler stays free to use another core. Where it cannot be done, all that is lost is time.
     *
     * @param box the JVM, and the processes around it
     * @param user whose they are: in a container, not even root may tie the threads of others
     */
    static void shareWith(List<ProcessHandle> box, Optional<ReservedUser> user) {
        if (!(Thread.currentThread() instanceof SubjectThread)) {
            return;
        }
        try {
            String stat = Files.readString(THREAD);
            tie(stat.substring(0, stat.indexOf(' ')), coreIn(stat), Optional.empty());
            for (ProcessHandle process : box) {
                for (Path thread : ProcFs.threadsOf(process)) {
                    if (isMainOfJvm(thread, process)) {
                        tie(thread.getFileName().toString(), coreIn(stat), user);
                    }
                }
            }
        } catch (IOException notLinuxOrNoTaskset) {
            return;
        }
    }

    /** The first thread of a JVM has the same name, and only waits. */
    private static boolean isMainOfJvm(Path thread, ProcessHandle process) throws IOException {
        return !thread.endsWith(Long.toString(process.pid()))
                && Files.readString(thread.resolve("comm")).equals("java\n");
    }

    private static void tie(String thread, String core, Optional<ReservedUser> user) throws IOException {
        List<String> command = new ArrayList<>();
        user.ifPresent(own -> command.addAll(own.in(List.of("setpriv", "--reuid", ReservedUser.ID))));
        command.addAll(List.of("taskset", "-cp", core, thread));
        new Program(command).run();
    }

    /** @param stat of a thread */
    static String coreIn(String stat) {
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[CORE];
    }
}
