package gossipkit.grading.gradebook.handin;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.Mark;
import java.util.Optional;

/**
 * Another version of a submission, such as an earlier commit. The batch grades it too, so a notice can show both marks.
 *
 * @param code the version, with its own name, under which the gradebook stores its scores
 * @param lateDays empty if the version's time does not matter
 * @param countsIfBetter whether the learner gets this version's mark if it is the better one
 */
public record OtherVersion(Submission code, Optional<Long> lateDays, Notice notice, boolean countsIfBetter) {

    public LearnerTerms termsFor(LearnerTerms terms) {
        return lateDays.map(terms::forVersion).orElse(terms);
    }

    /** The notice with this version's mark, {@code other}; empty if the given mark is as good and not in doubt. */
    public Optional<Notice> noticeFor(Optional<Mark> given, Optional<Mark> other) {
        if (other.isEmpty()) {
            return Optional.of(new Notice(
                    notice.kind(),
                    notice.text() + ". The kit cannot compute the other mark",
                    "look at that commit, and set mark in --adjust"));
        }
        Mark mark = other.get();
        boolean gainsPass = mark.passed() && given.filter(Mark::passed).isEmpty();
        boolean gainsPoints =
                given.map(own -> own.points().compareTo(mark.points()) < 0).orElse(true);
        boolean givenPointsInDoubt = notice.kind() == Notice.Kind.VERSION
                && given.filter(own -> own.points().tenths() > 0).isPresent();
        String text = notice.text() + (gainsPass && !gainsPoints ? ". Only the other code passes" : "");
        return Optional.of(new Notice(notice.kind(), text, notice.remedy(), Optional.of(mark.points())))
                .filter(any -> gainsPoints || gainsPass || givenPointsInDoubt);
    }

    /** Tells the instructor that the learner gets this version's mark instead of the mark of the graded code. */
    public Notice noticeThatItReplaces(Optional<Mark> graded) {
        return new Notice(
                notice.kind(),
                notice.text() + ". The code before it gets the better mark, which is given",
                "to confirm or change that, set mark in --adjust",
                graded.map(Mark::points));
    }
}
