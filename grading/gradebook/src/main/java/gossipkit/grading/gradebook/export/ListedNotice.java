package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.ledger.Notice;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link Notice} with the learner whom it concerns, for the screen and the reports. All text is safe to print.
 *
 * @param who a learner, or a submission that fits nobody; empty for the whole cohort
 * @param submissions the names of the learner's submissions, which an anonymous report turns into numbers
 * @param mark the final mark that was given, if there is one
 */
public record ListedNotice(Optional<String> who, List<String> submissions, Optional<Points> mark, Notice notice) {

    /** A compiler's messages can fill pages. The learner's report has them all. */
    private static final int TEXT_CHARS_MAX = 500;

    public ListedNotice {
        who = who.map(Harmless::name);
        submissions = submissions.stream().map(Harmless::name).toList();
        notice = new Notice(
                notice.kind(),
                notice.rule(),
                Harmless.line(notice.text(), TEXT_CHARS_MAX),
                Harmless.line(notice.remedy(), TEXT_CHARS_MAX),
                notice.otherMark());
    }

    static ListedNotice ofCohort(Notice notice) {
        return new ListedNotice(Optional.empty(), List.of(), Optional.empty(), notice);
    }

    static ListedNotice ofUnmatched(String submission, Notice notice) {
        return new ListedNotice(Optional.of(submission), List.of(submission), Optional.empty(), notice);
    }

    public Notice.Kind kind() {
        return notice.kind();
    }

    public String whoText() {
        return who.orElse("the whole cohort");
    }

    public String markText() {
        return mark.map(Points::toString).orElse("");
    }

    public String otherMarkText() {
        return notice.otherMark().map(Points::toString).orElse("");
    }

    /** A copy with only the kind and the marks. Masking the text could miss a name in a branch, group or file. */
    ListedNotice anonymous(Map<String, String> pseudonyms) {
        List<String> shownNames = MarkRow.pseudonymsOf(submissions, pseudonyms);
        return new ListedNotice(
                who.map(name -> shownNames.isEmpty() ? "a learner" : String.join(", ", shownNames)),
                shownNames,
                mark,
                new Notice(kind(), notice.rule(), kind().title(), "see " + MarkExport.MARKS, notice.otherMark()));
    }
}
