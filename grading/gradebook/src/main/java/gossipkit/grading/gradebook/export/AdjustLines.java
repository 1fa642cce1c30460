package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.decision.Decision;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.Lateness;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkTerms;
import gossipkit.grading.report.marking.MarkingScheme;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proposes the line for {@code --adjust} that answers a notice. Where the kit lacks a fact, the line has a word in
 * capitals, which gives no mark until the instructor has replaced it.
 */
final class AdjustLines {

    private static final String NAME = "name";
    private static final String POINTS = "points";
    private static final String MARK = "mark";
    private static final String DAYS = "days";
    private static final String COMMIT = "commit";
    private static final String SUBMISSION = "submission";
    private static final String REASON = "reason";
    private static final String REVIEWED = "reviewed";
    private static final String KEEP = "To keep this mark:";

    private final Roster roster;
    private final MarkingScheme scheme;
    private final List<String> header;

    AdjustLines(Roster roster, MarkingScheme scheme) {
        this.roster = roster;
        this.scheme = scheme;
        this.header = Stream.of(
                        List.of(NAME, POINTS, MARK, DAYS, COMMIT, SUBMISSION),
                        scheme.missingParts(MarkTerms.NONE),
                        List.of(REASON))
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** The line for the learner's most important notice that {@code --adjust} can answer, if there is one. */
    Optional<AdjustLine> of(LearnerResult result) {
        return result.listed(roster).stream()
                .map(ListedNotice::notice)
                .filter(notice -> notice.kind().isAnsweredByMark())
                .min(Comparator.comparing(Notice::kind))
                .map(notice -> result.mark()
                        .map(mark -> toKeep(mark, notice, result))
                        .orElseGet(() -> toGiveMark(notice, result)));
    }

    AdjustLine ofUnmatched(String submission) {
        // The column takes a path too, which no spreadsheet runs as a formula.
        String cell = CsvLine.isFormula(submission) ? "./" + submission : submission;
        return line("Replace NAME with its author:", "NAME", Map.of(SUBMISSION, CsvLine.text(cell)));
    }

    private AdjustLine toKeep(Mark mark, Notice notice, LearnerResult result) {
        String name = nameOf(result.learner());
        Decision decision = result.decision();
        if (notice.kind().isAnsweredByPoints()) {
            return line(KEEP, name, Map.of(POINTS, "0", REASON, REVIEWED));
        }
        Lateness lateness = decision.terms().lateness();
        // For a clone, days accept other commits too. Beside earlier days or an extension, they are refused.
        boolean daysConfirm = (notice.kind() == Notice.Kind.HAND_IN || notice.kind() == Notice.Kind.LATE)
                && notice.rule() == Rule.LATE_DAYS
                && !hasClone(decision)
                && !lateness.isAdjusted()
                && lateness.extension().isEmpty();
        if (daysConfirm) {
            return line(KEEP, name, Map.of(DAYS, lateness.days().toPlainString()));
        }
        boolean markWouldGivePass = !mark.passed() && mark.points().compareTo(Points.of(scheme.passMark())) >= 0;
        return markWouldGivePass
                ? toSetMark(name)
                : line(KEEP, name, Map.of(MARK, mark.points().toString(), REASON, REVIEWED));
    }

    private AdjustLine toGiveMark(Notice notice, LearnerResult result) {
        String name = nameOf(result.learner());
        Decision decision = result.decision();
        if (notice.kind() == Notice.Kind.NO_SUBMISSION) {
            return line("To give 0:", name, Map.of(POINTS, "0", REASON, "no submission"));
        }
        if (decision.sources().size() > 1 || notice.rule() == Rule.WORK_ELSEWHERE) {
            return line("Replace SUBMISSION with the one that counts:", name, Map.of(SUBMISSION, "SUBMISSION"));
        }
        return switch (notice.rule()) {
            case DUE_TIME, LATE_DAYS, TOO_LATE ->
                line("Replace DAYS with the late days that count:", name, Map.of(DAYS, "DAYS"));
            case PARTS ->
                line(
                        "Replace POINTS with those of the part:",
                        name,
                        scheme.missingParts(decision.terms()).stream()
                                .collect(Collectors.toMap(part -> part, _ -> "POINTS")));
            case CANDIDATES, OTHER_BRANCH, FOREIGN_CODE, COMMIT_TIME, REDATED, TURNED_UP ->
                line("Replace COMMIT with the one that counts:", name, Map.of(COMMIT, "COMMIT"));
            default -> toSetMark(name);
        };
    }

    private AdjustLine toSetMark(String name) {
        return line("Replace MARK with your own, out of 100:", name, Map.of(MARK, "MARK", REASON, REVIEWED));
    }

    private static boolean hasClone(Decision decision) {
        return decision.sources().stream().anyMatch(Source::isClone);
    }

    /** The first name, id or address that means only this learner, and that a spreadsheet shows as it is. */
    private String nameOf(Learner learner) {
        return Stream.of(List.of(learner.name()), learner.ids(), List.of(learner.toString()))
                .flatMap(List::stream)
                .filter(text -> CsvLine.text(text).equals(text))
                .filter(text -> meantBy(text).equals(List.of(learner)))
                .findFirst()
                .orElseGet(() -> CsvLine.text(learner.toString()));
    }

    private List<Learner> meantBy(String text) {
        List<Learner> exact = roster.withExactly(text);
        return exact.isEmpty() ? roster.withNameOrId(text) : exact;
    }

    private AdjustLine line(String purpose, String name, Map<String, String> values) {
        Map<String, String> cells = new HashMap<>(values);
        cells.put(NAME, name);
        List<String> row =
                header.stream().map(column -> cells.getOrDefault(column, "")).toList();
        String csv = CsvLine.of(header.stream().map(CsvLine::text).toList()) + CsvLine.of(row);
        return new AdjustLine(purpose, csv.replace("\r\n", "\n"));
    }
}
