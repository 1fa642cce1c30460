package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.SourceError;
import gossipkit.grading.core.course.CourseFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * A problem that the author of a lab or course has to fix, with its place. {@code kit verify} lists these.
 *
 * @param line from 1; 0 if no single line is to blame
 */
public record Flaw(Path file, int line, String text) {

    public Flaw(Path file, String text) {
        this(file, 0, text);
    }

    /** Converts the errors of a file or folder to flaws. Skips indented lines, which only quote the source. */
    public static List<Flaw> of(Path place, List<SourceError> errors) {
        return errors.stream()
                .flatMap(error -> {
                    Optional<Path> file = Stream.concat(Stream.of(place), CourseFolder.files(place).stream())
                            .filter(one -> one.getFileName().toString().equals(FilenameUtils.getName(error.file())))
                            .findFirst();
                    return (file.isPresent() ? error.text() : error.toString())
                            .lines()
                            .filter(line -> !line.isBlank() && !line.startsWith(" "))
                            .map(line -> new Flaw(file.orElse(place), file.isPresent() ? error.line() : 0, line));
                })
                .toList();
    }

    /** {@code PATH:LINE: TEXT}, which editors turn into a link. */
    public String describe(Path root) {
        Path shown = file.startsWith(root) ? root.relativize(file) : file;
        return shown.toString().replace('\\', '/') + (line > 0 ? ":" + line : "") + ": " + text;
    }
}
