package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.gradebook.table.TableLayout;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What an instructor says to all who make the same mistake.
 *
 * @param byMistake each comment, safe to print, by the id of a {@link SharedMistake}
 */
public record Comments(SortedMap<String, String> byMistake) {

    /** Nothing is said. */
    public static final Comments NONE = new Comments(Collections.emptySortedMap());

    private static final Column CHECK = Column.text("check", "Check ID", "Check name", "Test");
    private static final Column COMMENT = Column.sentence("comment", "Comments", "Feedback", "Text", "Note");

    /** The table of final marks repeats each such notice for each learner. */
    private static final int UNUSED_NOTICES_MAX = 10;

    /** What {@link #of} reads. */
    public static final TableLayout LAYOUT = TableLayout.of(List.of(CHECK), COMMENT);

    /**
     * @param keys see {@link SharedMistake#possibleKeys}
     * @throws UsageError if a row names none of them
     */
    public static Comments of(Table table, Collection<String> keys) {
        return read(table, keys, row -> {
            throw row.wrong(
                    table.indexOf(CHECK),
                    "is no check or clause of this lab: copy the name of a shared mistake from class.html");
        });
    }

    /** As {@link #of}, for the table of an earlier run, which may name checks that the lab has lost since. */
    public static Comments ofEarlierRun(Table table, Collection<String> keys) {
        return read(table, keys, row -> SharedMistake.withoutAnswer(row.cell(table.indexOf(CHECK))));
    }

    private static Comments read(Table table, Collection<String> keys, Function<InputRow, String> unknownKey) {
        int check = table.indexOf(CHECK);
        int comment = table.indexOf(COMMENT);
        SortedMap<String, StringJoiner> lines = new TreeMap<>();
        for (InputRow row : table.rows(above -> keys.contains(SharedMistake.withoutAnswer(above.cell(check))))) {
            String typed = SharedMistake.withoutAnswer(row.cell(check));
            String answer = row.cell(check).substring(typed.length());
            String id =
                    keys.stream().filter(typed::equalsIgnoreCase).findFirst().orElseGet(() -> unknownKey.apply(row));
            if (!row.cell(comment).isEmpty()) {
                lines.computeIfAbsent(id + answer, first -> new StringJoiner("\n"))
                        .add(Harmless.block(row.cell(comment)));
            }
        }
        SortedMap<String, String> comments = new TreeMap<>();
        lines.forEach((key, text) -> comments.put(key, text.toString()));
        return new Comments(comments);
    }

    /** The same comments, with other names for some checks. */
    public Comments renamed(Map<String, String> names) {
        SortedMap<String, String> renamed = new TreeMap<>();
        byMistake.forEach((key, comment) -> {
            String check = SharedMistake.withoutAnswer(key).split(" ")[0];
            String rest = key.substring(check.length());
            renamed.merge(names.getOrDefault(check, check) + rest, comment, (one, more) -> one + "\n" + more);
        });
        return new Comments(renamed);
    }

    /** Counts and quotes the earlier comments that these lack; empty if there are none. */
    public Optional<String> removalOf(Comments earlier) {
        List<String> removed = earlier.byMistake.keySet().stream()
                .filter(key -> !byMistake.containsKey(key))
                .map(key -> "on " + key + ": " + earlier.byMistake.get(key))
                .toList();
        if (removed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("this run removes " + removed.size() + (removed.size() == 1 ? " comment" : " comments")
                + " of an earlier run: " + Harmless.line(String.join("; ", removed), Harmless.CHARS_MAX));
    }

    /** A notice for each comment that no report shows, or one for all of them if they are many. */
    public List<Notice> unusedIn(Gathering gathering) {
        List<String> unused = byMistake.keySet().stream()
                .filter(key -> !gathering.hasMistake(key))
                .toList();
        if (unused.size() > UNUSED_NOTICES_MAX) {
            return List.of(unusedNotice(unused.size() + " of your comments, such as that on " + unused.get(0)
                    + ", because none lists their mistakes"));
        }
        return unused.stream()
                .map(key -> unusedNotice("your comment on " + key + ", because none lists that mistake"))
                .toList();
    }

    private static Notice unusedNotice(String comments) {
        return new Notice(
                Notice.Kind.UNUSED_ENTRY,
                "no report shows " + comments,
                "in --comments, use the name of a shared mistake from class.html, or remove the line");
    }

    /** Those for the author of that report. */
    public List<String> on(GradeReport report) {
        return SharedMistake.commentKeysOf(report).stream()
                .filter(byMistake::containsKey)
                .map(key -> "on " + SharedMistake.withoutAnswer(key) + ": " + byMistake.get(key))
                .toList();
    }
}
