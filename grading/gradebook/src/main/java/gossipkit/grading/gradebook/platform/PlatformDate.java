package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the local times that learning platforms write, such as {@code Monday, 1 March 2027, 9:05 PM}. */
public final class PlatformDate {

    /** Matches the {@link NormalizedWords} of a time. American English has the month before the day. */
    private static final Pattern TIME = Pattern.compile(
            "(?:(?<day>\\d\\d?) (?:de )?(?<month>\\p{L}+)(?: de)?|(?<usMonth>\\p{L}+) (?<usDay>\\d\\d?))"
                    + " (?<year>\\d{4}) (?<hour>\\d\\d?) ?(?<minute>\\d\\d)(?: \\d\\d)?(?: (?<half>[ap]) ?m\\b)?");

    private static final int NOON = 12;
    private static final int SHORT_MONTH_CHARS = 3;
    private static final Map<String, Integer> MONTHS = new HashMap<>();

    static {
        // Maps every prefix of a month's name to its number. A prefix of two different months maps to 0.
        for (String language : List.of("en", "de", "fr", "es")) {
            for (Month month : Month.values()) {
                String name =
                        NormalizedWords.key(month.getDisplayName(TextStyle.FULL, Locale.forLanguageTag(language)));
                for (int length = SHORT_MONTH_CHARS; length <= name.length(); length++) {
                    MONTHS.merge(
                            name.substring(0, length), month.getValue(), (one, other) -> one.equals(other) ? one : 0);
                }
            }
        }
    }

    private PlatformDate() {}

    public static String text(LocalDateTime time) {
        return time.toLocalDate() + " " + time.toLocalTime();
    }

    /** The number of the month with that name or abbreviation; 0 if there is none. */
    public static int monthOf(String name) {
        return MONTHS.getOrDefault(NormalizedWords.key(name), 0);
    }

    /** The first time in that text; empty if it has none. */
    public static Optional<LocalDateTime> in(String text) {
        Matcher time = TIME.matcher(String.join(" ", NormalizedWords.of(text)));
        if (!time.find()) {
            return Optional.empty();
        }
        int hour = Integer.parseInt(time.group("hour"));
        String half = time.group("half");
        try {
            return Optional.of(LocalDateTime.of(
                    Integer.parseInt(time.group("year")),
                    monthOf(Objects.toString(time.group("month"), time.group("usMonth"))),
                    Integer.parseInt(Objects.toString(time.group("day"), time.group("usDay"))),
                    half == null ? hour : hour % NOON + (half.equals("p") ? NOON : 0),
                    Integer.parseInt(time.group("minute"))));
        } catch (DateTimeException noSuchTime) {
            return Optional.empty();
        }
    }
}
