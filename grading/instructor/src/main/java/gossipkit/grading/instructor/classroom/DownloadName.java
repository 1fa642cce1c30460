package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.submission.Submission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a learning platform calls a file or folder in its download of all submissions.
 *
 * @param learner the name of a learner or a team, as the platform writes it
 * @param id the number of the learner or the team; empty for Canvas's anonymous names and Moodle's default group
 * @param upload Canvas's number of the file; empty for Moodle
 * @param file what the learner called the file; empty for a folder with all files
 */
public record DownloadName(
        Platform platform, String learner, Optional<String> id, String upload, Optional<String> file) {

    private static final String MOODLE_MARK = "_assignsubmission_";

    /** {@code Ada Byron_4711_assignsubmission_file}, and the file after it in a download without folders. */
    private static final Pattern MOODLE =
            Pattern.compile("(?s)(?<name>.+?)(?:_(?<id>\\d+))?" + MOODLE_MARK + "file_?(?<file>.+)?");

    private static final String ANONYMOUS = "anon_\\p{Alnum}{5}";
    private static final String UPLOAD = "_(?<upload>\\d+)_(?<file>.+)";
    private static final String ID = "(?:_LATE|_late)?_(?<id>\\d+)";

    /** {@code LATE_anon_Xy7Qp_99001_Gate.java}. */
    private static final Pattern CANVAS_ANONYMOUS =
            Pattern.compile("(?s)(?:LATE_)?(?<name>" + ANONYMOUS + ")" + UPLOAD);

    /** {@code byronada_LATE_4711_99001_Gate-1.java}. */
    private static final Pattern CANVAS = Pattern.compile("(?s)(?<name>.*?)" + ID + UPLOAD);

    /** {@code team_1_4713_99001_Gate.java}. Canvas lets a number stand between underscores only at a name's end. */
    private static final Pattern CANVAS_NUMBERED = Pattern.compile("(?s)(?<name>(?>.*?_\\d+(?=_)))" + ID + UPLOAD);

    /** What a learner has typed into the platform, or a link: there is no file to grade. */
    private static final Pattern ONLINE_TEXT =
            Pattern.compile(".*" + MOODLE_MARK + "onlinetext.*|(.*_\\d+|(LATE_)?" + ANONYMOUS + ")_(text|link)\\.html");

    private static final Pattern AUTHOR_OF_TEXT =
            Pattern.compile("(?<name>.+?)" + ID + "(" + MOODLE_MARK + "onlinetext.*|_(text|link)\\.html)");

    /** What Moodle's names say, by entry. */
    static Map<String, DownloadName> ofMoodle(List<String> entries) {
        Map<String, DownloadName> names = new TreeMap<>();
        entries.forEach(entry -> ofMoodle(entry).ifPresent(name -> names.put(entry, name)));
        return names;
    }

    /** Empty unless Moodle has written the name. The end of Canvas's names is the learner's choice, and may look so. */
    static Optional<DownloadName> ofMoodle(String entry) {
        Matcher name = MOODLE.matcher(entry);
        if (!name.matches() || !ofCanvas(entry).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DownloadName(
                Platform.MOODLE,
                name.group("name"),
                Optional.ofNullable(name.group("id")),
                "",
                Optional.ofNullable(name.group("file"))));
    }

    /** Each way in which Canvas may have written the name, the shortest learner's name first. */
    static List<DownloadName> ofCanvas(String entry) {
        Matcher anonymous = CANVAS_ANONYMOUS.matcher(entry);
        if (anonymous.matches()) {
            return List.of(canvas(anonymous, Optional.empty()));
        }
        return Stream.of(CANVAS.matcher(entry), CANVAS_NUMBERED.matcher(entry))
                .filter(Matcher::matches)
                .filter(name -> !entry.contains(MOODLE_MARK) || entry.indexOf(MOODLE_MARK) >= name.start("file"))
                .map(name -> canvas(name, Optional.of(name.group("id"))))
                .distinct()
                .toList();
    }

    private static DownloadName canvas(Matcher name, Optional<String> id) {
        return new DownloadName(
                Platform.CANVAS, name.group("name"), id, name.group("upload"), Optional.of(name.group("file")));
    }

    /** Whether that entry of a download holds text or a link, and no upload. */
    public static boolean isOnlineText(String entry) {
        return ONLINE_TEXT.matcher(entry).matches();
    }

    /** Whose online text that is; empty if it is none, or has no number. */
    static Optional<DownloadName> ofOnlineText(String entry) {
        Matcher name = AUTHOR_OF_TEXT.matcher(entry);
        if (!name.matches()) {
            return Optional.empty();
        }
        Platform platform = entry.contains(MOODLE_MARK) ? Platform.MOODLE : Platform.CANVAS;
        return Optional.of(
                new DownloadName(platform, name.group("name"), Optional.of(name.group("id")), "", Optional.empty()));
    }

    /** Whether Canvas hides whose that submission is. */
    static boolean isAnonymous(String submission) {
        return submission.matches(ANONYMOUS);
    }

    /** The name of a submission without the platform's number. */
    static String learnerOf(Submission submission) {
        String name = submission.name();
        return submission.learnerId().isPresent() ? name.substring(0, name.lastIndexOf('_')) : name;
    }

    /** The name for all files of this learner. It stays the same when they are handed in again. */
    public String submission() {
        return learner + id.map(number -> "_" + number).orElse("");
    }
}
