package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.AwakeClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Watches one git command through the files that it writes, and says when it has reached a limit. */
final class GitWatch {

    private static final Duration GAP_MAX = Duration.ofSeconds(2);

    private final AwakeClock clock = new AwakeClock(System::nanoTime, GAP_MAX);
    private final GitLimits limits;
    private final Path output;
    private final List<Path> otherFiles;
    private long bytes;
    private Duration lastProgress = Duration.ZERO;

    GitWatch(GitLimits limits, Path output, List<Path> otherFiles) {
        this.limits = limits;
        this.output = output;
        this.otherFiles = otherFiles;
    }

    boolean mayGoOn() {
        Duration now = Duration.ofNanos(clock.nanos());
        long written =
                sizeOf(output) + otherFiles.stream().mapToLong(GitWatch::sizeOf).sum();
        if (written > bytes) {
            bytes = written;
            lastProgress = now;
        }
        return !hasPrintedTooMuch()
                && now.compareTo(limits.total()) < 0
                && now.minus(lastProgress).compareTo(limits.silence()) < 0;
    }

    boolean hasPrintedTooMuch() {
        return sizeOf(output) > limits.outputBytes();
    }

    /** The limit that the command has reached. */
    GitFailure failure() {
        if (hasPrintedTooMuch()) {
            return new GitFailure("the list of its branches and tags is longer than " + limits.outputBytes() / 1_000
                    + " kB: have some of them deleted");
        }
        return GitFailure.timeout(
                clock.nanos() < limits.total().toNanos()
                        ? "the server was silent for " + limits.silence().toSeconds() + " s"
                        : "the transfer had not ended after " + limits.total().toMinutes() + " minutes");
    }

    /** 0 for a file that git has not made yet. */
    private static long sizeOf(Path file) {
        return file.toFile().length();
    }
}
