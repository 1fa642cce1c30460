package gossipkit.grading.gradebook.platform;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Parses names in a Blackboard download, such as {@code Lab 4_abyron_attempt_2027-03-01-10-22-01_Gate.java}. */
final class BlackboardNaming implements DownloadNaming {

    private static final String ATTEMPT = "(?s)(?>(?<name>[^_]*_.+?)_attempt_(?<time>\\d{4}(-\\d\\d){5}))";
    private static final Pattern UPLOAD = Pattern.compile(ATTEMPT + "(_(?<file>.+))?");
    private static final Pattern RECEIPT = Pattern.compile(ATTEMPT + "(?<file>\\.txt)");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd-HH-mm-ss");

    @Override
    public Optional<DownloadName> read(String entry) {
        return match(UPLOAD, entry, Integer.MAX_VALUE);
    }

    /** The assignment's title and a login may both have underscores. The title lies in all entries' common prefix. */
    @Override
    public Map<String, DownloadName> read(List<String> entries, Optional<Roster> roster) {
        TreeMap<String, DownloadName> names = new TreeMap<>(DownloadNaming.super.read(entries, roster));
        // In another platform's download, a learner has chosen the part that looks like Blackboard's.
        Predicate<String> fitsOtherPlatform =
                entry -> LearningPlatform.MOODLE.fits(entry) || LearningPlatform.CANVAS.fits(entry);
        if (entries.stream().anyMatch(fitsOtherPlatform.and(entry -> !names.containsKey(entry)))) {
            names.keySet().removeIf(fitsOtherPlatform);
        }
        if (names.size() > 1) {
            int commonPrefixChars = Arrays.mismatch(
                    names.firstKey().toCharArray(), names.lastKey().toCharArray());
            names.replaceAll(
                    (entry, name) -> match(UPLOAD, entry, commonPrefixChars).orElseThrow());
        }
        return names;
    }

    @Override
    public Optional<DownloadName> readText(String entry) {
        return match(RECEIPT, entry, Integer.MAX_VALUE);
    }

    /** Matches the longest suffix of the name that is a login or a team. */
    @Override
    public Optional<NameMatch> authorOf(DownloadName name, Roster roster) {
        String whole = name.submission();
        return IntStream.range(0, whole.length() - name.learner().length())
                .filter(index -> whole.charAt(index) == '_')
                .mapToObj(index -> whole.substring(index + 1))
                .map(login -> NameMatch.of(roster.withLogin(login))
                        .orTeam(roster.teams().named(login)))
                .filter(match -> !match.learners().isEmpty())
                .findFirst()
                .or(() -> Optional.of(NameMatch.unclear(List.of(), "fits no username or team: add it to the roster")));
    }

    /** The login follows the last underscore within {@code sharedChars} (MAX_VALUE: anywhere), or else the first. */
    private static Optional<DownloadName> match(Pattern pattern, String entry, int sharedChars) {
        Matcher parts = pattern.matcher(entry);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = parts.group("name");
        String login = name.substring(Math.max(name.indexOf('_'), name.lastIndexOf('_', sharedChars - 1)) + 1);
        Optional<String> file = Optional.ofNullable(parts.group("file"));
        try {
            Optional<LocalDateTime> time = Optional.of(LocalDateTime.parse(parts.group("time"), TIME));
            DownloadName.Attempt attempt = new DownloadName.Attempt("", time, false);
            return Optional.of(
                    new DownloadName(LearningPlatform.BLACKBOARD, name, login, Optional.empty(), file, attempt));
        } catch (DateTimeParseException noSuchTime) {
            return Optional.empty();
        }
    }
}
