package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses names in a Moodle download: {@code Ada Byron_4711_assignsubmission_file}, perhaps followed by a file. */
public final class MoodleNaming implements DownloadNaming {

    static final String MARKER = "_assignsubmission_";

    /** The normalised team names that Moodle writes for a learner without a team. */
    static final List<String> NO_TEAM = Stream.of(
                    "Default group",
                    "Not a member of any group",
                    "Not a member of any group, so unable to make submissions.",
                    "Member of more than one group",
                    "Member of more than one group, so unable to make submissions.",
                    "Standard-Gruppe",
                    "Mitglied in mehr als einer Gruppe",
                    "Groupe par défaut",
                    "Membre de plusieurs groupes",
                    "Grupo predeterminado",
                    "Grupo por defecto",
                    "Miembro de más de un grupo")
            .map(NormalizedWords::key)
            .toList();

    private static final String AUTHOR = "(?s)(?<name>.+?)(?:_(?<id>\\d+))?" + MARKER;
    private static final Pattern UPLOAD = Pattern.compile(AUTHOR + "file_?(?<file>.+)?");
    private static final Pattern TEXT = Pattern.compile(AUTHOR + "onlinetext(?<file>.+)?");

    /** Rejects Canvas's names: they end in the learner's own file name, which may imitate Moodle's format. */
    @Override
    public Optional<DownloadName> read(String entry) {
        return match(UPLOAD, entry).filter(any -> CanvasNaming.readings(entry).isEmpty());
    }

    @Override
    public Optional<DownloadName> readText(String entry) {
        return match(TEXT, entry);
    }

    private static Optional<DownloadName> match(Pattern pattern, String entry) {
        return Optional.of(pattern.matcher(entry))
                .filter(Matcher::matches)
                .map(parts -> DownloadName.of(LearningPlatform.MOODLE, parts, DownloadName.Attempt.UNKNOWN));
    }

    /** Moodle escapes the name for HTML, and then drops what a file name cannot have: "R&D" becomes "Ramp;D". */
    static String inFileName(String team) {
        return team.replace("&", "amp;").replace("<", "lt;").replace(">", "gt;").replaceAll("[\"'`|:/\\\\]", "");
    }
}
