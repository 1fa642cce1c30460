package gossipkit.grading.gradebook.platform;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses folder names in an ILIAS download, such as {@code Byron_Ada_abyron_4711}. The number is internal to ILIAS. */
final class IliasNaming implements DownloadNaming {

    private static final Pattern NAMES_LOGIN_NUMBER = Pattern.compile("(?<name>(?>\\D+?_){2}.+)_\\d+");
    private static final Pattern LATE_PREFIX = Pattern.compile("(?i)^(Late.Submission|Versp.{1,2}tete.Abgabe).-.(?=.)");

    @Override
    public Optional<DownloadName> read(String entry) {
        return Optional.of(NAMES_LOGIN_NUMBER.matcher(entry))
                .filter(Matcher::matches)
                .map(parts -> new DownloadName(
                        LearningPlatform.ILIAS,
                        entry,
                        parts.group("name"),
                        Optional.empty(),
                        Optional.empty(),
                        DownloadName.Attempt.UNKNOWN));
    }

    /** People type such names too, with a year or student id. So most numbers must differ and be no roster id. */
    @Override
    public Map<String, DownloadName> read(List<String> entries, Optional<Roster> roster) {
        Map<String, DownloadName> names = DownloadNaming.super.read(entries, roster);
        long distinctUnknownNumbers = names.keySet().stream()
                .map(entry -> entry.substring(entry.lastIndexOf('_') + 1))
                .filter(number ->
                        roster.stream().allMatch(known -> known.withId(number).isEmpty()))
                .distinct()
                .count();
        return distinctUnknownNumbers > Math.max(1, entries.size() / 2) ? names : Map.of();
    }

    @Override
    public Optional<DownloadName> readInside(DownloadName folder, String file) {
        String originalName = LATE_PREFIX.matcher(file).replaceFirst("");
        DownloadName.Attempt attempt = new DownloadName.Attempt("", Optional.empty(), !originalName.equals(file));
        return Optional.of(new DownloadName(
                LearningPlatform.ILIAS,
                folder.submission(),
                folder.learner(),
                folder.id(),
                Optional.of(originalName),
                attempt));
    }

    @Override
    public boolean isIndex(String entry) {
        return entry.endsWith(".xlsx");
    }
}
