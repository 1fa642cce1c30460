package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.gradebook.platform.PlatformDate;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses an extension date as a spreadsheet saves it, such as {@code 3/14/27 5:00 PM} or {@code 14-Mar-27}. */
final class SpreadsheetDate {

    private static final Pattern LEADING_WEEKDAY = Pattern.compile("^\\p{L}+\\.?,? (?=\\p{L}|\\d+\\.? \\p{L})");
    /** Day, month and year in any order, then perhaps a time. Also {@code 14th March} and {@code 14 de marzo}. */
    private static final Pattern DATE = Pattern.compile(
            "(?<first>\\d{1,4}|\\p{L}+)(?:st|nd|rd|th)?(?<sign>[-/. ]) ?(?:de )?"
                    + "(?<second>\\d\\d?|\\p{L}+)(?:st|nd|rd|th)?[-/., ] ?(?:de )?(?<third>\\d{1,4}),?(?: at)?(?<time> .*)?");

    private static final int YEAR_DIGITS = 4;
    private static final int CENTURY = 2000;
    private static final int MONTHS = 12;

    private SpreadsheetDate() {}

    static Deadline parse(String cell, Function<String, UsageError> errorFor) {
        Matcher date = DATE.matcher(
                LEADING_WEEKDAY.matcher(cell.replaceAll("\\h+", " ")).replaceFirst(""));
        return Deadline.parse(
                date.matches() ? isoDayOf(date, errorFor) + Objects.toString(date.group("time"), "") : cell, errorFor);
    }

    /** Works out the order of day, month and year. Refuses an ambiguous date such as 3/4/27. */
    private static String isoDayOf(Matcher date, Function<String, UsageError> errorFor) {
        int first = numberOf(date.group("first"));
        int second = numberOf(date.group("second"));
        int third = numberOf(date.group("third"));
        if (isWord(date.group("first"))) {
            return iso(third, first, second);
        }
        if (date.group("first").length() == YEAR_DIGITS) {
            return iso(first, second, third);
        }
        if (isWord(date.group("second")) || date.group("sign").equals(".") || first > MONTHS || first == second) {
            return iso(third, second, first);
        }
        if (second <= MONTHS) {
            throw errorFor.apply("may begin with the day or the month: write " + iso(third, second, first) + " or "
                    + iso(third, first, second) + ", or save the table as .xlsx");
        }
        return iso(third, first, second);
    }

    private static boolean isWord(String part) {
        return Character.isLetter(part.codePointAt(0));
    }

    private static int numberOf(String part) {
        return isWord(part) ? PlatformDate.monthOf(part) : Integer.parseInt(part);
    }

    private static String iso(int year, int month, int day) {
        return String.format(Locale.ROOT, "%04d-%02d-%02d", year < 100 ? CENTURY + year : year, month, day);
    }
}
