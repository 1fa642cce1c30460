package gossipkit.grading.gradebook;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.handin.Notice;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.text.Feedback;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gradebook's result for one learner: the submissions, the final mark, and any problem or notices.
 *
 * @param submissions the submissions that are clearly this learner's
 * @param problem why no mark goes to the platform; a mark may still exist, for example if the roster has another one
 * @param changesRow whether a mark is written that the roster does not have yet, or has with another comment
 * @param keepsOtherMark whether the roster keeps a mark that this batch does not give
 * @param notices the notices that do not follow from {@code mark} and {@code problem}
 */
record LearnerResult(
        Learner learner,
        List<Submission> submissions,
        Optional<Mark> mark,
        Optional<MarkOmission> problem,
        boolean changesRow,
        boolean keepsOtherMark,
        List<Notice> notices) {

    boolean isWritten() {
        return problem.isEmpty();
    }

    boolean is(MarkOmission.Kind kind) {
        return problem.filter(omission -> omission.kind() == kind).isPresent();
    }

    String submissionNames() {
        return submissions.stream().map(Submission::name).collect(Collectors.joining("; "));
    }

    Optional<Mark> writtenMark() {
        return mark.filter(given -> isWritten());
    }

    /** Why the mark is not written. Requires that {@link #isWritten} is false. */
    Gradebook.Problem problemIn(Roster roster) {
        return new Gradebook.Problem(
                roster.labelOf(learner), problem.orElseThrow().text());
    }

    /** All notices. Adds one for a missing or unwritten mark, or a 0, unless --adjust settles it. */
    List<ListedNotice> listed(Roster roster, LearnerTerms terms) {
        Optional<Notice> outcome = problem.map(this::noticeOf)
                .or(() -> noticeOfZero(mark.orElseThrow()))
                .filter(notice -> !notice.kind().isAnsweredBy(terms));
        List<String> names = submissions.stream().map(Submission::name).toList();
        return Stream.concat(outcome.stream(), notices.stream())
                .map(one -> new ListedNotice(Optional.of(roster.labelOf(learner)), names, mark.map(Mark::points), one))
                .toList();
    }

    private Notice noticeOf(MarkOmission why) {
        if (why.kind() == MarkOmission.Kind.NO_SUBMISSION) {
            return new Notice(Notice.Kind.NO_SUBMISSION, why.text(), "to give 0, enter 0 points in --adjust");
        }
        return new Notice(
                mark.isPresent() ? Notice.Kind.NOT_WRITTEN : Notice.Kind.NO_MARK,
                why.text(),
                why.notice().map(Notice::remedy).orElse(""),
                why.notice().flatMap(Notice::otherMark));
    }

    /** The policy settles the mark of the untouched starter, and of code that the limit lowers. */
    private static Optional<Notice> noticeOfZero(Mark given) {
        return given.points().equals(Points.ZERO) && given.rule() == Mark.Rule.NONE
                ? Optional.of(new Notice(Notice.Kind.ZERO, given.remark()))
                : Optional.empty();
    }

    /** The parts of the CSV remark: the calculation, why the mark is not written, and the notices. */
    private Stream<String> remarkParts() {
        Stream<String> whyNot = problem.map(why -> (mark.isPresent() ? "not written: " : "") + why.text()).stream();
        return Stream.concat(
                Stream.concat(mark.map(Mark::remark).stream(), whyNot),
                notices.stream().map(notice -> "check: " + notice.line()));
    }

    /** What the learner's report says of the final mark. */
    Feedback account() {
        if (keepsOtherMark) {
            return new Feedback(List.of("your mark is in the gradebook: it does not come from this report"));
        }
        return mark.map(given -> new Feedback(
                        given.account(),
                        Optional.of(given.points())
                                .filter(any -> !given.account().isEmpty())))
                .orElseGet(() -> new Feedback(
                        List.of("no final mark: " + problem.orElseThrow().text())));
    }

    /** The learner's line in {@link Gradebook#MARKS}. The cohort gets no line, since scripts expect a name in each. */
    String csvLine(List<Notice> ofCohort) {
        Stream<String> forAll = ofCohort.stream().map(notice -> "for the whole cohort: " + notice.line());
        return CsvLine.of(
                CsvLine.text(learner.name()),
                CsvLine.text(submissionNames()),
                mark.<Object>map(Mark::score).orElse(""),
                mark.<Object>map(Mark::points).orElse(""),
                mark.<Object>map(Mark::passed).orElse(""),
                // Each part has its own length limit, so that a long one hides no other.
                CsvLine.texts(Stream.concat(remarkParts(), forAll).toList()));
    }
}
