package gossipkit.grading.gradebook.decision;

import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkTerms;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the rules give one learner.
 *
 * @param sources the submission that counts; all of the learner's if that is not clear
 * @param version the version of a clone that counts, or that the report shows in place of one
 * @param note tells the learner which version or attempt is graded
 * @param scores those of the graded code; none if its time is in doubt
 * @param rules those that the outcome follows from
 * @param wanted the versions that must be graded before this decision is final
 */
public record Decision(
        Outcome outcome,
        List<Source> sources,
        Optional<Version> version,
        Optional<String> note,
        Map<Work, Score> scores,
        MarkTerms terms,
        Set<Rule> rules,
        List<Notice> notices,
        List<Version> wanted) {

    public sealed interface Outcome {}

    public record Marked(Mark mark) implements Outcome {}

    /** @param reason names the one fact that is missing. The learner reads its text too */
    public record Withheld(Notice reason) implements Outcome {}

    public boolean isAbout(String submission) {
        return sources.stream().anyMatch(source -> source.name().equals(submission));
    }

    public Optional<Mark> mark() {
        return switch (outcome) {
            case Marked(Mark mark) -> Optional.of(mark);
            case Withheld _ -> Optional.empty();
        };
    }
}
