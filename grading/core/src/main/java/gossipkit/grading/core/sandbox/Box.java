package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.process.ReservedUser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What separates a submission's process from the rest of the machine.
 *
 * @param level its name in reports: {@code bwrap}, {@code unshare}, {@code setpriv} or {@code plain}
 * @param keepsFrom what a submission cannot reach from there, for a reader of the report
 * @param stronger how to get a stronger one here, if there are any
 * @param command what stands before the command that is to run in it, with {@link ReservedUser#ID} for the user
 */
public record Box(String level, String keepsFrom, Optional<String> stronger, List<String> command) {

    static final String WORKING_FOLDER = "--chdir";

    /** Copies the list. */
    public Box {
        command = List.copyOf(command);
    }

    /** Whether a submission in it cannot read the kit, nor other submissions. */
    public boolean hidesFiles() {
        return !command.isEmpty();
    }

    /** Whether a process in it starts in the folder of its jar, and sees the {@link HostArchive} there. */
    public boolean showsArchive() {
        return command.contains(WORKING_FOLDER);
    }

    /** What it does. Reports say only this: the way to a stronger box differs from system to system. */
    String protection() {
        return "(" + level + "), without access to " + keepsFrom;
    }

    /** What it does, and how to get more. */
    public String text() {
        return protection()
                + stronger.map(how -> "; for a stronger sandbox: " + how).orElse("");
    }

    /** This box with a file that can be written, for trusted code. It must be one that {@link #showsArchive}. */
    public Box writing(Path file) {
        List<String> words = new ArrayList<>(command);
        words.remove("--fsize=0");
        words.addAll(words.indexOf(WORKING_FOLDER), List.of("--bind", file.toString(), file.toString()));
        return new Box(level, keepsFrom, stronger, words);
    }

    /** This box with another limit of threads. */
    public Box withThreads(int count) {
        return new Box(
                level,
                keepsFrom,
                stronger,
                command.stream()
                        .map(word -> word.startsWith("--nproc=") ? "--nproc=" + count : word)
                        .toList());
    }
}
