package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Plural;
import gossipkit.grading.gradebook.platform.MarkColumn;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Formats the last lines that a batch prints: the totals, the notices, the page to open and the file to upload.
 *
 * @param column where the marks go; empty without a roster
 * @param steps how to upload, if the platform takes files of its own
 */
record MarksSummary(
        Roster roster,
        MarkingScheme scheme,
        Optional<MarkColumn> column,
        List<LearnerResult> results,
        MarkSheet sheet,
        Optional<String> steps) {

    private static final int LIST_LINES_MAX = 10;
    private static final int LINE_CHARS_MAX = 400;

    String text(Path out) {
        List<String> lines = new ArrayList<>();
        lines.add("marks: " + out.resolve(MarkExport.MARKS));
        lines.add("  (the scores of the checks, after the limit without a pass, lateness and adjustments)");
        lines.addAll(shortened(adjustmentLines()));
        lines.add("");
        lines.addAll(totalLines());
        lines.add("");
        lines.addAll(noticeLines());
        lines.add("");
        if (scheme.work() != Work.HUNT) {
            lines.add("open the cohort report: " + out.resolve("class.html"));
        }
        if (sheet.upload() == MarkSheet.Upload.GRADEBOOK) {
            lines.add("to import into the platform: " + out.resolve(MarkExport.IMPORT));
        }
        return String.join("\n", lines).stripTrailing() + "\n" + steps.orElse("");
    }

    private List<String> adjustmentLines() {
        return results.stream()
                .flatMap(result -> result.writtenMark().filter(Mark::adjusted).stream()
                        .map(mark -> "adjusted for " + roster.labelOf(result.learner()) + ": " + mark.remark()))
                .map(line -> Harmless.line(line, LINE_CHARS_MAX))
                .toList();
    }

    private List<String> totalLines() {
        List<String> lines = new ArrayList<>(List.of(sheet.total(), writtenLine()));
        long limited = countWritten(Mark.Rule.LIMIT);
        if (limited > 0) {
            lines.add(Plural.counted(limited, "score without a pass counts", "scores without a pass count") + " as "
                    + scheme.limit().orElseThrow());
        }
        long starters = countWritten(Mark.Rule.STARTER);
        if (starters > 0) {
            lines.add(Plural.counted(starters, "learner has", "learners have")
                    + " only the untouched starter, which counts as 0");
        }
        long locked = count(result -> result.is(MarkOmission.Kind.LOCKED));
        if (locked > 0) {
            lines.add(Plural.counted(locked, "mark is", "marks are")
                    + " not written, because the roster allows no change");
        }
        long kept = count(result -> result.is(MarkOmission.Kind.OTHER_MARK));
        if (kept > 0) {
            lines.add(Plural.counted(kept, "mark is", "marks are")
                    + " not written, because the column has other marks. --overwrite replaces them all, also those"
                    + " set by hand");
        }
        if (sheet.noticesByKind().containsKey(Notice.Kind.UNMATCHED)
                && roster.isPlain()
                && sheet.authors().isEmpty()) {
            lines.add("no submission fits anybody. Check the header: " + Roster.LAYOUT.advice());
        }
        return lines;
    }

    private long countWritten(Mark.Rule rule) {
        return count(result ->
                result.writtenMark().filter(mark -> mark.rule() == rule).isPresent());
    }

    private long count(Predicate<LearnerResult> which) {
        return results.stream().filter(which).count();
    }

    private List<String> noticeLines() {
        int count = sheet.notices().size();
        List<String> lines = new ArrayList<>();
        lines.add(count == 0 ? "no notices" : Plural.counted(count, "notice:", "notices:"));
        sheet.noticesByKind().forEach((kind, notices) -> {
            List<String> all = notices.stream().map(MarksSummary::line).toList();
            // Learners have seen these marks already, so no change may go unseen.
            lines.addAll(kind == Notice.Kind.CHANGE ? all : shortened(all));
        });
        return lines;
    }

    private static String line(ListedNotice listed) {
        String text = listed.whoText() + ": " + listed.notice().line();
        return switch (listed.kind()) {
            case UNMATCHED, NO_MARK, NO_SUBMISSION -> "no mark for " + text;
            case NOT_WRITTEN -> "not written for " + text;
            case ZERO -> "0 points for " + text;
            case CHANGE -> "the upload changes " + text;
            default ->
                "check " + text
                        + listed.mark().map(given -> "; mark given: " + given).orElse("");
        };
    }

    private static List<String> shortened(List<String> lines) {
        if (lines.size() <= LIST_LINES_MAX) {
            return lines;
        }
        String rest = "... and " + (lines.size() - LIST_LINES_MAX) + " more: see " + MarkExport.MARKS;
        return Stream.concat(lines.stream().limit(LIST_LINES_MAX), Stream.of(rest))
                .toList();
    }

    private String writtenLine() {
        List<LearnerResult> written =
                results.stream().filter(LearnerResult::isWritten).toList();
        long zeros = written.stream()
                .filter(result -> column.flatMap(MarkColumn::scale).isEmpty())
                .filter(result -> result.mark().orElseThrow().points().equals(Points.ZERO))
                .count();
        long withoutSubmission = written.stream()
                .filter(result -> result.submissions().isEmpty())
                .count();
        long unchanged = steps.isPresent()
                ? written.stream().filter(result -> !result.changesRow()).count()
                : 0;
        String place = column.map(MarkColumn::toString).orElse(MarkExport.MARKS + ", out of 100");
        return Plural.counted(written.size(), "mark", "marks") + " written to " + Harmless.part(place, LINE_CHARS_MAX)
                + (zeros == 0 ? "" : "; " + Plural.counted(zeros, "is", "are") + " 0")
                + (unchanged == 0
                        ? ""
                        : "; " + Plural.counted(unchanged, "is", "are")
                                + " on the platform already, and left out of the upload")
                + (withoutSubmission == 0
                        ? ""
                        : "; " + Plural.counted(withoutSubmission, "is", "are")
                                + " from --adjust, without a submission");
    }
}
