package gossipkit.grading.gradebook.platform;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses Canvas's names: {@code byronada_LATE_4711_99001_Gate-1.java}, {@code LATE_anon_Xy7Qp_99001_Gate.java}. */
final class CanvasNaming implements DownloadNaming {

    private static final String ANONYMOUS_NAME = "(?<late>LATE_)?(?<name>anon_\\p{Alnum}{5})";
    private static final String ID = "(?<late>_LATE|_late)?_(?<id>\\d+)";
    private static final String UPLOAD = "_(?<upload>\\d+)_(?<file>.+)";
    /** Online text or a link. It has no upload id, so that group is empty. */
    private static final String TEXT = "_(?<upload>)(?<file>text|link)\\.html";

    private static final Pattern ANONYMOUS = Pattern.compile("(?s)" + ANONYMOUS_NAME + UPLOAD);
    private static final Pattern NAMED = Pattern.compile("(?s)(?<name>.*?)" + ID + UPLOAD);
    private static final Pattern ANONYMOUS_TEXT = Pattern.compile(ANONYMOUS_NAME + TEXT);
    private static final Pattern NAMED_TEXT = Pattern.compile("(?<name>.*?)" + ID + TEXT);

    /** {@code team_1_4713_99001_Gate.java}. Canvas lets a number stand between underscores only at a name's end. */
    private static final Pattern NAME_WITH_NUMBER = Pattern.compile("(?s)(?<name>(?>.*?_\\d+(?=_)))" + ID + UPLOAD);

    @Override
    public Optional<DownloadName> read(String entry) {
        return readings(entry).stream().findFirst();
    }

    @Override
    public Map<String, DownloadName> read(List<String> entries, Optional<Roster> roster) {
        return CanvasDownloadDetector.of(entries, roster);
    }

    @Override
    public Optional<DownloadName> readText(String entry) {
        return readings(entry, ANONYMOUS_TEXT, NAMED_TEXT).stream().findFirst();
    }

    @Override
    public Optional<NameMatch> authorOf(DownloadName name, Roster roster) {
        if (name.id().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(NameMatch.unclear(
                List.of(),
                "is anonymous, and Canvas's export does not say whose it is: download the submissions again"
                        + " when Canvas shows the names"));
    }

    /** All possible parses of an upload's name, starting with the one that has the shortest learner name. */
    static List<DownloadName> readings(String entry) {
        return readings(entry, ANONYMOUS, NAMED, NAME_WITH_NUMBER);
    }

    private static List<DownloadName> readings(String entry, Pattern anonymous, Pattern... named) {
        Matcher unnamed = anonymous.matcher(entry);
        if (unnamed.matches()) {
            String name = unnamed.group("name");
            Optional<String> file = Optional.of(unnamed.group("file"));
            return List.of(
                    new DownloadName(LearningPlatform.CANVAS, name, name, Optional.empty(), file, attempt(unnamed)));
        }
        int moodleMarkerIndex = entry.indexOf(MoodleNaming.MARKER);
        return Stream.of(named)
                .map(pattern -> pattern.matcher(entry))
                .filter(parts -> parts.matches() && (moodleMarkerIndex < 0 || moodleMarkerIndex >= parts.start("file")))
                .map(parts -> DownloadName.of(LearningPlatform.CANVAS, parts, attempt(parts)))
                .distinct()
                .toList();
    }

    private static DownloadName.Attempt attempt(Matcher parts) {
        return new DownloadName.Attempt(parts.group("upload"), Optional.empty(), parts.group("late") != null);
    }
}
