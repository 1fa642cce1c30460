package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.course.CourseFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Something that the author of a lab has to change.
 *
 * @param file the file or folder to change
 * @param line from 1; 0 if no single line is to blame
 * @param text what is wrong, in one line
 */
public record Flaw(Path file, int line, String text) {

    /** As the compiler and the readers of YAML and diffs begin their messages. */
    private static final Pattern PLACED = Pattern.compile("(.+?\\.(?:java|yaml|diff))(?:(?::|, line )(\\d+))?: (.*)");

    /** A flaw of the whole file. */
    public Flaw(Path file, String text) {
        this(file, 0, text);
    }

    /** The errors in a message about a file, or about the files in a folder. Indented lines only quote the source. */
    public static List<Flaw> parse(Path place, String message) {
        return message.lines()
                .filter(line -> !line.isBlank() && !line.startsWith(" "))
                .map(line -> parseLine(place, line))
                .toList();
    }

    private static Flaw parseLine(Path place, String line) {
        Matcher placed = PLACED.matcher(line);
        if (!placed.matches()) {
            return new Flaw(place, line);
        }
        int number = placed.group(2) == null ? 0 : Integer.parseInt(placed.group(2));
        return Stream.concat(Stream.of(place), CourseFolder.files(place).stream())
                .filter(file -> file.toString().replace('\\', '/').endsWith(fileName(placed.group(1))))
                .findFirst()
                .map(file -> new Flaw(file, number, placed.group(3)))
                .orElse(new Flaw(place, line));
    }

    private static String fileName(String path) {
        return "/" + path.replaceAll(".*[/\\\\ ]", "");
    }

    /** {@code PATH:LINE: TEXT}, which editors turn into a link. */
    public String describe(Path root) {
        Path shown = file.startsWith(root) ? root.relativize(file) : file;
        return shown.toString().replace('\\', '/') + (line > 0 ? ":" + line : "") + ": " + text;
    }
}
