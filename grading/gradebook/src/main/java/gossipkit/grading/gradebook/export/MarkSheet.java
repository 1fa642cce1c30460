package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Plural;
import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The part of a gradebook that the screen summary and the cohort report show. All text in it is safe to print.
 *
 * @param problems the submissions that fit nobody, and then the learners whose mark is not written
 * @param notices sorted by kind
 * @param rows each learner, and each submission that fits nobody. The sheet sorts them by name
 */
public record MarkSheet(
        List<Problem> problems, List<ListedNotice> notices, List<MarkRow> rows, MarkScale scale, Upload upload) {

    /** Rows of an anonymous sheet may have the same name, and must not stay in the roster's order. */
    private static final Comparator<MarkRow> BY_NAME = Comparator.comparing(
                    (MarkRow row) -> String.join(" ", NormalizedWords.of(row.name())))
            .thenComparing(MarkRow::toString);

    public enum Upload {
        NONE,
        GRADEBOOK,
        CANVAS,
        MOODLE
    }

    public MarkSheet {
        rows = rows.stream().sorted(BY_NAME).toList();
    }

    /** A sentence that says how many learners have passed, have not passed, or have no mark. */
    public String total() {
        long unmatched = count(MarkRow.Result.UNMATCHED);
        return learners() + ": " + count(MarkRow.Result.PASSED) + " passed, " + count(MarkRow.Result.NOT_PASSED)
                + " not passed, " + count(MarkRow.Result.NO_MARK) + " without a mark"
                + (unmatched == 0
                        ? ""
                        : "; " + Plural.counted(unmatched, "submission fits", "submissions fit") + " nobody");
    }

    /** {@code 300 learners}. */
    public String learners() {
        return Plural.counted(rows.size() - count(MarkRow.Result.UNMATCHED), "learner", "learners");
    }

    private long count(MarkRow.Result result) {
        return rows.stream().filter(row -> row.result() == result).count();
    }

    /** The final marks of all learners who have one, the lowest first. */
    public List<Points> points() {
        return rows.stream()
                .flatMap(row -> row.mark().stream())
                .map(MarkRow.Given::points)
                .sorted()
                .toList();
    }

    public Map<Notice.Kind, List<ListedNotice>> noticesByKind() {
        return notices.stream().collect(Collectors.groupingBy(ListedNotice::kind, TreeMap::new, Collectors.toList()));
    }

    /** This sheet with pseudonyms (by printable submission name), and without the roster's revealing order. */
    public MarkSheet anonymous(Map<String, String> pseudonyms) {
        List<ListedNotice> anonymousNotices = notices.stream()
                .map(listed -> listed.anonymous(pseudonyms))
                .sorted(Comparator.comparing(ListedNotice::kind)
                        .thenComparing(ListedNotice::whoText)
                        .thenComparing(ListedNotice::markText))
                .toList();
        List<MarkRow> anonymousRows =
                rows.stream().map(row -> row.anonymous(pseudonyms)).toList();
        return new MarkSheet(List.of(), anonymousNotices, anonymousRows, scale, upload);
    }

    /** The names of the learners, by the name of their submission. One that fits nobody is left out. */
    public Map<String, List<String>> authors() {
        Map<String, List<String>> authors = new HashMap<>();
        for (MarkRow row : rows) {
            if (row.result() != MarkRow.Result.UNMATCHED) {
                row.submissions()
                        .forEach(name -> authors.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(row.name()));
            }
        }
        return authors;
    }

    /** The authors of a submission; empty if the roster does not identify them. */
    public List<String> authorsOf(String submission) {
        return authors().getOrDefault(submission, List.of());
    }
}
