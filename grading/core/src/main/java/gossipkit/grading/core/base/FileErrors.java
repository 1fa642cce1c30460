package gossipkit.grading.core.base;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains failed file operations, for error messages. */
public final class FileErrors {

    /** Java has no exception type for a full disk, only the words of Linux, macOS and Windows. */
    private static final Pattern DISK_FULL = Pattern.compile("(?i)no space left|quota exceeded|not enough space");

    private FileErrors() {}

    public static boolean isDiskFull(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof IOException refusal
                        && DISK_FULL.matcher(reason(refusal)).find());
    }

    /** The message for an invalid path. Java replaces each letter that it cannot decode with a question mark. */
    public static String unopenable(InvalidPathException failure) {
        String cause = failure.getInput().contains("?")
                ? "it may have letters that the language of this system lacks. Rename it with the letters a to z"
                : failure.getReason();
        return "Java cannot open the path " + Harmless.line(failure.getInput(), Harmless.CHARS_MAX) + ": " + cause;
    }

    /** The system's reason, without the path. */
    public static String reason(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "Permission denied";
        }
        if (failure instanceof NoSuchFileException) {
            return "No such file or directory";
        }
        if (failure instanceof FileAlreadyExistsException) {
            return "A file has that name";
        }
        String reason = failure instanceof FileSystemException known ? known.getReason() : failure.getMessage();
        return Objects.requireNonNullElse(reason, failure.getClass().getSimpleName());
    }
}
