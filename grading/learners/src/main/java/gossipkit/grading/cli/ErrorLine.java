package gossipkit.grading.cli;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.JavaOptions;
import gossipkit.grading.core.base.UsageError;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Optional;

/** Turns whatever ended a command into a message for the user, and an exit code. */
public final class ErrorLine {

    private ErrorLine() {}

    public static int print(Throwable failure, PrintWriter err) {
        err.println("kit: " + text(failure));
        if (Boolean.getBoolean(InheritedSettings.DEBUG)) {
            failure.printStackTrace(err);
        }
        err.flush();
        boolean isUsageError = failure instanceof UsageError && !FileErrors.isDiskFull(failure);
        return (isUsageError ? ExitStatus.USAGE : ExitStatus.FAULT).code();
    }

    /** Prints something that the user should know, although the command goes on. */
    static void notice(String text, PrintWriter err) {
        err.println("kit: " + text);
        err.flush();
    }

    private static String text(Throwable failure) {
        if (FileErrors.isDiskFull(failure)) {
            // Only the errors about the user's own files name their place.
            String place = failure instanceof UsageError
                    ? ""
                    : " (temporary files go to " + System.getProperty("java.io.tmpdir") + ", or to TMPDIR)";
            return "the disk is full: " + firstLine(failure) + ". Free some space and run the command again" + place;
        }
        if (failure instanceof UsageError) {
            return failure.getMessage().strip();
        }
        if (failure instanceof InvalidPathException path) {
            return FileErrors.unopenable(path);
        }
        if (failure instanceof OutOfMemoryError) {
            List<String> tuning = JavaOptions.inherited().tuning();
            return "the kit ran out of memory: " + firstLine(failure)
                    + (tuning.isEmpty() ? "" : ". Allow a larger heap in " + String.join(" and ", tuning));
        }
        String what = failure instanceof Error ? failure.toString() : firstLine(failure);
        if (failure instanceof GraderFault) {
            what = failure.getMessage().strip();
        }
        return "the grader itself failed: " + what + " (--debug shows the stack trace)";
    }

    static String firstLine(Throwable failure) {
        return Optional.ofNullable(failure.getMessage())
                .flatMap(text -> text.lines().findFirst())
                .orElse(failure.toString());
    }
}
