package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.List;
import java.util.regex.Pattern;

/** A Moodle grading scale with two items, pass and fail. The worksheet takes an item's text in place of a number. */
public record PassScale(String failed, String passed) {

    private static final Pattern BETWEEN_ITEMS = Pattern.compile("\\s{3,}|[\\r\\n]+");
    private static final Pattern FAIL_WORD = Pattern.compile(
            "not?|non|nein|nicht|pas|fail(ed)?|incomplete|unsatisfactory|durchgefallen|echec|echoue|suspenso|reprobado");

    /** @throws UsageError if the scale in that cell does not have two items */
    static PassScale of(InputRow row, int column) {
        List<String> items =
                BETWEEN_ITEMS.splitAsStream(row.cell(column)).map(String::strip).toList();
        if (items.size() != 2) {
            throw row.wrong(
                    column,
                    "is no scale of two items, such as \"not passed, passed\": grade this assignment with such a scale"
                            + " or in points, and download the worksheet again");
        }
        // Moodle wants the worst item first, but does not stop anybody from typing "Pass, Fail".
        boolean reversed = meansFailed(items.get(1)) && !meansFailed(items.get(0));
        return reversed ? new PassScale(items.get(1), items.get(0)) : new PassScale(items.get(0), items.get(1));
    }

    private static boolean meansFailed(String item) {
        return NormalizedWords.of(item).stream().anyMatch(FAIL_WORD.asMatchPredicate());
    }

    public boolean has(String item) {
        return item.equals(failed) || item.equals(passed);
    }

    String item(boolean isPassed) {
        return isPassed ? passed : failed;
    }

    @Override
    public String toString() {
        return "\"" + passed + "\" if passed, or else \"" + failed + "\"";
    }
}
