package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.decision.Decision;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.text.Feedback;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One learner's decision, and what becomes of it on the platform.
 *
 * @param problem why no mark goes to the platform; a mark may still exist, for example if the roster has another one
 * @param changesRow whether a mark is written that the roster does not have yet, or has with another comment
 * @param keepsOtherMark whether the roster keeps a mark that this batch does not give
 * @param notices the notices that do not follow from the mark and the problem
 */
public record LearnerResult(
        Learner learner,
        Decision decision,
        Optional<MarkOmission> problem,
        boolean changesRow,
        boolean keepsOtherMark,
        List<Notice> notices) {

    /** @param importFile empty if no marks are exported */
    public static LearnerResult of(Learner learner, Decision decision, Optional<ImportFile> importFile) {
        return switch (decision.outcome()) {
            case Decision.Withheld(Notice reason) -> {
                Optional<RosterCell> present =
                        importFile.map(file -> file.cellOf(learner)).filter(cell -> !cell.isEmpty());
                Notice why = present.map(cell -> keeping(reason, cell)).orElse(reason);
                MarkOmission omission = new MarkOmission(MarkOmission.Kind.NO_MARK, why);
                yield new LearnerResult(
                        learner, decision, Optional.of(omission), false, present.isPresent(), decision.notices());
            }
            case Decision.Marked(Mark mark) -> {
                Optional<MarkOmission> conflict = importFile.flatMap(file -> file.conflict(learner, mark));
                Optional<ImportFile> changed =
                        importFile.filter(file -> conflict.isEmpty() && file.changes(learner, mark));
                yield new LearnerResult(
                                learner,
                                decision,
                                conflict,
                                changed.isPresent(),
                                conflict.isPresent(),
                                decision.notices())
                        .with(changed.map(file -> file.notices(learner, mark)).orElse(List.of()));
            }
        };
    }

    /** The advice to give 0 does not fit a learner who has a mark on the platform. */
    private static Notice keeping(Notice reason, RosterCell cell) {
        String text = reason.text() + "; the roster keeps " + cell.text();
        return reason.kind() == Notice.Kind.NO_SUBMISSION
                ? Notice.noMark(reason.rule(), text, "")
                : reason.withText(text);
    }

    LearnerResult with(List<Notice> more) {
        List<Notice> all = Stream.concat(notices.stream(), more.stream()).toList();
        return new LearnerResult(learner, decision, problem, changesRow, keepsOtherMark, all);
    }

    public Optional<Mark> mark() {
        return decision.mark();
    }

    List<Submission> submissions() {
        return decision.sources().stream().map(Source::submission).toList();
    }

    boolean isWritten() {
        return problem.isEmpty();
    }

    boolean is(MarkOmission.Kind kind) {
        return problem.filter(omission -> omission.kind() == kind).isPresent();
    }

    String submissionNames() {
        return decision.sources().stream().map(Source::name).collect(Collectors.joining("; "));
    }

    Optional<Mark> writtenMark() {
        return isWritten() ? mark() : Optional.empty();
    }

    /** Why the mark is not written. Requires that {@link #isWritten} is false. */
    Problem problemIn(Roster roster) {
        return new Problem(roster.labelOf(learner), problem.orElseThrow().text());
    }

    /** All notices. Adds one for a missing or unwritten mark, or a 0, unless --adjust settles it. */
    List<ListedNotice> listed(Roster roster) {
        Optional<Notice> outcome = problem.map(MarkOmission::notice)
                .or(() -> noticeOfZero(mark().orElseThrow()))
                .filter(notice -> !notice.kind().isAnsweredBy(decision.terms()));
        List<String> names = decision.sources().stream().map(Source::name).toList();
        return Stream.concat(outcome.stream(), notices.stream())
                .map(one ->
                        new ListedNotice(Optional.of(roster.labelOf(learner)), names, mark().map(Mark::points), one))
                .toList();
    }

    /** The policy settles the mark of the untouched starter, and of code that the limit lowers. */
    private static Optional<Notice> noticeOfZero(Mark given) {
        return given.points().equals(Points.ZERO) && given.rule() == Mark.Rule.NONE
                ? Optional.of(new Notice(Notice.Kind.ZERO, given.remark()))
                : Optional.empty();
    }

    /** The remark in {@link MarkExport#MARKS}, without the notices for the whole cohort. */
    String reason() {
        return CsvLine.texts(remarkParts());
    }

    /** The parts of the CSV remark: the calculation or the missing fact, its rules, and the notices. */
    private List<String> remarkParts() {
        List<String> parts = new ArrayList<>();
        parts.add(mark().map(Mark::remark).orElseGet(() -> problem.orElseThrow().text()));
        parts.add(Rule.cite(decision.rules()));
        if (mark().isPresent()) {
            problem.ifPresent(why -> parts.add("not written: " + why.notice().line()));
        }
        notices.forEach(notice -> parts.add("check: " + notice.line()));
        return parts;
    }

    /** What the report on one of the learner's submissions says of the final mark. */
    public Feedback accountIn(String submission) {
        if (!decision.isAbout(submission)) {
            return new Feedback(
                    List.of("this repository does not count: your work is in " + Harmless.name(submissionNames())));
        }
        if (keepsOtherMark) {
            return new Feedback(List.of("your mark is in the gradebook: it does not come from this report"));
        }
        return mark().map(given -> new Feedback(
                        given.account(), given.account().isEmpty() ? Optional.empty() : Optional.of(given.points())))
                .orElseGet(() -> new Feedback(
                        List.of("no final mark: " + problem.orElseThrow().text())));
    }

    /** The learner's line in {@link MarkExport#MARKS}. The cohort gets no line, since scripts expect a name in each. */
    String csvLine(List<Notice> ofCohort) {
        Stream<String> forAll = ofCohort.stream().map(notice -> "for the whole cohort: " + notice.line());
        return CsvLine.of(
                CsvLine.text(learner.name()),
                CsvLine.text(submissionNames()),
                mark().<Object>map(Mark::score).orElse(""),
                mark().<Object>map(Mark::points).orElse(""),
                mark().<Object>map(Mark::passed).orElse(""),
                // Each part has its own length limit, so that a long one hides no other.
                CsvLine.texts(Stream.concat(remarkParts().stream(), forAll).toList()));
    }
}
