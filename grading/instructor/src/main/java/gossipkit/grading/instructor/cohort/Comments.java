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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What an instructor says to all who make the same mistake, or on one submission.
 *
 * @param byKey each comment by the id of a {@link SharedMistake}, or by {@code submission: NAME}. It is as it was typed,
 *     so that the page can tell whether a draft differs from it
 */
public record Comments(SortedMap<String, String> byKey) {

    /** Nothing is said. */
    public static final Comments NONE = new Comments(Collections.emptySortedMap());

    private static final Column CHECK = Column.text("check", "Check ID", "Check name", "Test");
    private static final Column COMMENT = Column.sentence("comment", "Comments", "Feedback", "Text", "Note");

    private static final String OF_SUBMISSION = "submission: ";
    private static final Pattern SUBMISSION_KEY = Pattern.compile("(?i)submission:\\s*(.+)");

    /** The table of final marks repeats each such notice for each learner. */
    private static final int UNUSED_NOTICES_MAX = 10;

    /** What {@link #of} reads. */
    public static final TableLayout LAYOUT = TableLayout.of(List.of(CHECK), COMMENT);

    /** A text field of the page, with the comment that the reports have. */
    public record Field(String key, String text) {}

    /**
     * @param keys see {@link SharedMistake#possibleKeys}
     * @throws UsageError if a row names none of them, and no submission
     */
    public static Comments of(Table table, Collection<String> keys) {
        return read(table, keys, row -> {
            throw row.wrong(
                    table.indexOf(CHECK),
                    "is no check or clause of this lab: copy the key of a shared mistake from class.html, or write \""
                            + OF_SUBMISSION + "NAME\"");
        });
    }

    /** As {@link #of}, for the table of an earlier run, which may name checks that the lab has lost since. */
    public static Comments ofEarlierRun(Table table, Collection<String> keys) {
        return read(table, keys, row -> row.cell(table.indexOf(CHECK)));
    }

    private static Comments read(Table table, Collection<String> keys, Function<InputRow, String> unknownKey) {
        int check = table.indexOf(CHECK);
        int comment = table.indexOf(COMMENT);
        SortedMap<String, StringJoiner> lines = new TreeMap<>();
        for (InputRow row : table.rows(above -> keyIn(above.cell(check), keys).isPresent())) {
            String key = keyIn(row.cell(check), keys).orElseGet(() -> unknownKey.apply(row));
            if (!row.cell(comment).isEmpty()) {
                lines.computeIfAbsent(key, _ -> new StringJoiner("\n")).add(row.cell(comment));
            }
        }
        SortedMap<String, String> comments = new TreeMap<>();
        lines.forEach((key, text) -> comments.put(key, text.toString()));
        return new Comments(comments);
    }

    /** A submission may be gone by now, so any name is accepted. {@link #unusedIn} finds the wrong ones. */
    private static Optional<String> keyIn(String cell, Collection<String> keys) {
        Matcher submission = SUBMISSION_KEY.matcher(cell);
        if (submission.matches()) {
            return Optional.of(keyOf(submission.group(1)));
        }
        String typed = SharedMistake.withoutAnswer(cell);
        return keys.stream().filter(typed::equalsIgnoreCase).findFirst().map(id -> id + cell.substring(typed.length()));
    }

    /** The key of the comment on one submission. */
    static String keyOf(String submission) {
        return OF_SUBMISSION + Harmless.name(submission);
    }

    /** Only the comments on shared mistakes. The others name a learner. */
    Comments onMistakes() {
        SortedMap<String, String> shared = new TreeMap<>(byKey);
        shared.keySet().removeIf(key -> key.startsWith(OF_SUBMISSION));
        return new Comments(shared);
    }

    public Field fieldOf(String key) {
        return new Field(key, byKey.getOrDefault(key, ""));
    }

    /** The comment under that key, safe to print; empty if there is none. */
    String printable(String key) {
        return Harmless.block(fieldOf(key).text());
    }

    /** The same comments, with other names for some checks. */
    public Comments renamed(Map<String, String> names) {
        SortedMap<String, String> renamed = new TreeMap<>();
        byKey.forEach((key, comment) -> {
            String check = SharedMistake.withoutAnswer(key).split(" ")[0];
            String rest = key.substring(check.length());
            renamed.merge(names.getOrDefault(check, check) + rest, comment, (one, more) -> one + "\n" + more);
        });
        return new Comments(renamed);
    }

    /** Counts and quotes the earlier comments that these lack; empty if there are none. */
    public Optional<String> removalOf(Comments earlier) {
        List<String> removed = earlier.byKey.keySet().stream()
                .filter(key -> !byKey.containsKey(key))
                .map(key -> "on " + key + ": " + earlier.byKey.get(key))
                .toList();
        if (removed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("this run removes " + removed.size() + (removed.size() == 1 ? " comment" : " comments")
                + " of an earlier run: " + Harmless.line(String.join("; ", removed), Harmless.CHARS_MAX));
    }

    /** A notice for each comment that no report shows, or one for all of them if they are many. */
    public List<Notice> unusedIn(Gathering gathering) {
        List<String> unused = byKey.keySet().stream()
                .filter(key -> !gathering.hasCommentKey(key))
                .toList();
        if (unused.size() > UNUSED_NOTICES_MAX) {
            return List.of(unusedNotice(unused.size() + " of your comments, such as that on " + unused.get(0)
                    + ", because none has their mistakes or names"));
        }
        return unused.stream()
                .map(key -> unusedNotice("your comment on " + key + ", because "
                        + (key.startsWith(OF_SUBMISSION) ? "no submission has that name" : "none lists that mistake")))
                .toList();
    }

    private static Notice unusedNotice(String comments) {
        return new Notice(
                Notice.Kind.UNUSED_ENTRY,
                "no report shows " + comments,
                "in --comments, use the key of a shared mistake or the name of a submission from class.html, or remove the line");
    }

    /** Those for the author of that submission and its report, safe to print. The personal one comes first. */
    public List<String> on(String submission, GradeReport report) {
        return on(submission, report, report);
    }

    /**
     * The same for a reader who may see less than the instructor did.
     *
     * @param commented the report with the mistakes that the keys name
     * @param shown the reader's report, which may mask hidden checks
     */
    public List<String> on(String submission, GradeReport commented, GradeReport shown) {
        Collection<String> visible = SharedMistake.commentKeysOf(shown);
        Stream<String> personal =
                Stream.of(keyOf(submission)).filter(byKey::containsKey).map(this::printable);
        Stream<String> shared = SharedMistake.commentKeysOf(commented).stream()
                .filter(byKey::containsKey)
                .map(key -> "on " + (visible.contains(key) ? SharedMistake.withoutAnswer(key) : "a hidden check") + ": "
                        + printable(key));
        return Stream.concat(personal, shared).toList();
    }
}
