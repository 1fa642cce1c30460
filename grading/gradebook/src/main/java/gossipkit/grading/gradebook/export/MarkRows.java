package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.gradebook.decision.Decision;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.MarkColumn;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.Teams;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the {@link MarkRow}s of a batch. */
final class MarkRows {

    private final Roster roster;
    private final Optional<MarkColumn> column;
    private final AdjustLines lines;

    /** @param column where the marks go; empty if none are exported */
    MarkRows(Roster roster, MarkingScheme scheme, Optional<MarkColumn> column) {
        this.roster = roster;
        this.column = column;
        this.lines = new AdjustLines(roster, scheme);
    }

    MarkRow of(LearnerResult result) {
        Learner learner = result.learner();
        List<String> counted =
                result.decision().sources().stream().map(Source::name).toList();
        boolean standsForSubmission = roster.format().isEmpty() && !counted.isEmpty();
        return new MarkRow(
                Harmless.name(standsForSubmission ? result.submissionNames() : roster.labelOf(learner)),
                printable(idsOf(learner)),
                printable(counted.stream()),
                result.mark()
                        .map(mark -> mark.passed() ? MarkRow.Result.PASSED : MarkRow.Result.NOT_PASSED)
                        .orElse(MarkRow.Result.NO_MARK),
                result.mark().map(mark -> new MarkRow.Given(mark.points(), textOf(mark), result.isWritten())),
                result.decision().terms().lateness().days(),
                result.decision().outcome() instanceof Decision.Withheld(Notice why) && why.rule() == Rule.TOO_LATE,
                result.reason(),
                lines.of(result));
    }

    MarkRow ofUnmatched(String submission, String reason) {
        String name = Harmless.name(submission);
        return new MarkRow(
                name,
                List.of(),
                List.of(name),
                MarkRow.Result.UNMATCHED,
                Optional.empty(),
                BigDecimal.ZERO,
                false,
                reason,
                Optional.of(lines.ofUnmatched(submission)));
    }

    private String textOf(Mark mark) {
        return column.map(to -> Harmless.name(to.cell(mark.points(), mark.passed())))
                .orElseGet(mark.points()::toString);
    }

    private Stream<String> idsOf(Learner learner) {
        return Stream.of(
                        List.of(learner.id()),
                        learner.ids(),
                        roster.logins().of(learner),
                        roster.teams().of(learner).map(Teams.Team::name).stream()
                                .toList())
                .flatMap(List::stream)
                .filter(id -> !id.isEmpty())
                .distinct();
    }

    private static List<String> printable(Stream<String> texts) {
        return texts.map(Harmless::name).toList();
    }
}
