package gossipkit.grading.gradebook.export;

import gossipkit.grading.gradebook.export.ExportRecord.Export;
import gossipkit.grading.gradebook.platform.CommentHtml;
import gossipkit.grading.gradebook.platform.MarkColumn;
import gossipkit.grading.report.marking.Mark;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A learner's mark and comment in the downloaded roster. Comparing them with the kit's earlier exports shows whether
 * the kit or the instructor entered them. A remark is the kit's text in the comment: how the mark was computed.
 *
 * @param comment in the form that the platform imports
 * @param exports what the kit has exported to this cell, the oldest first
 */
record RosterCell(MarkColumn column, String text, String comment, List<Export> exports) {

    /** Matches late days or a correction in a recorded remark, such as {@code reason: -5.0} after a semicolon. */
    private static final Pattern ADJUSTMENT = Pattern.compile("(?<=; )[^;]+: [-+]\\d+\\.\\d(?=;|$)");

    boolean isEmpty() {
        return text.isEmpty() || text.equals("-");
    }

    /** Whether the cell has a word such as "EX" where a number belongs. */
    boolean isExemption() {
        return !isEmpty() && column.scale().isEmpty() && text.chars().noneMatch(Character::isDigit);
    }

    boolean shows(Mark mark) {
        return column.shows(text, column.cell(mark.points(), mark.passed()));
    }

    /** The export that the cell's mark came from. Exports older than the one in the comment are ruled out. */
    Optional<Export> source() {
        return exports.stream()
                .skip(sourceOfComment().map(exports::indexOf).orElse(0))
                .filter(export -> !isEmpty() && column.shows(text, export.mark()))
                .findFirst();
    }

    String lastExported() {
        return exports.isEmpty() ? "" : exports.getLast().mark();
    }

    /** Whether the cell is still empty, or has an earlier mark of the kit in place of the last one. */
    boolean precedesLastExport() {
        String last = lastExported();
        return !last.isEmpty() && !column.shows(text, last) && (isEmpty() || source().isPresent());
    }

    /** The export that the cell shows, and all later ones. If an older mark reappears, it is the instructor's. */
    List<Export> current() {
        return exports.subList(
                source().or(this::sourceOfComment).map(exports::indexOf).orElse(0), exports.size());
    }

    /** The adjustments in the cell's current mark that the new mark no longer has. */
    Optional<String> adjustmentsLostBy(Mark mark) {
        return ADJUSTMENT
                .matcher(source().map(Export::remark).orElse(""))
                .results()
                .map(found -> found.group())
                .filter(line -> !mark.remark().contains(line.split("[,:] ")[0]))
                .reduce((some, next) -> some + "; " + next);
    }

    /** The comment with the kit's earlier remark replaced. A comment that only the instructor wrote is kept. */
    String commentWith(String remark) {
        // Comments are HTML, and a compiler's message quotes the submission.
        String html = CommentHtml.ofText(remark);
        return comment.isEmpty()
                ? html
                : sourceOfComment()
                        .map(export -> remarkMatcher(export).replaceFirst(Matcher.quoteReplacement(html)))
                        .orElse(comment);
    }

    /** Whether {@link #commentWith} would show the learner another text. */
    boolean lacks(String remark) {
        return comment.isEmpty()
                || sourceOfComment()
                        .filter(export -> !export.remark().equals(remark))
                        .isPresent();
    }

    boolean hasInstructorsText() {
        return !CommentHtml.withoutTags(commentWith("")).isBlank();
    }

    /** The export whose remark is in the comment. One remark may be a prefix of another, so the longest wins. */
    Optional<Export> sourceOfComment() {
        return exports.stream()
                .filter(export -> remarkMatcher(export).find())
                .max(Comparator.comparing(export -> export.remark().length()));
    }

    /** Finds the export's remark at the start of the comment, a line or a sentence, or after an HTML tag. */
    private Matcher remarkMatcher(Export export) {
        String forms =
                CommentHtml.exportedForms(export.remark()).map(Pattern::quote).collect(Collectors.joining("|"));
        return Pattern.compile("(?<=^|[>\\n]|[.!?] )(" + forms + ")").matcher(comment);
    }
}
