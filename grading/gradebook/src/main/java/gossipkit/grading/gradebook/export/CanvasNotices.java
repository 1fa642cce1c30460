package gossipkit.grading.gradebook.export;

import gossipkit.grading.gradebook.decision.Decision;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.platform.CanvasExport;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.table.CellNumbers;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates notices about marks that Canvas would change on import, or may have changed on the last import.
 */
record CanvasNotices(ImportFile file, Ledger ledger, Map<Learner, Decision> decisions) {

    static final String INDIVIDUAL_GRADES = "\"Assign grades to each student individually\"";

    /** The notices for one learner; empty if the platform is not Canvas. */
    List<Notice> of(Learner learner) {
        if (!(file.format() instanceof CanvasExport) || file.cellOf(learner).isExemption()) {
            return List.of();
        }
        return Stream.concat(groupMarkNotice(learner).stream(), alteredMarkNotice(learner).stream())
                .toList();
    }

    /** The learner's team, except the excused. Canvas names a download after a group only if marks are shared. */
    private List<Learner> groupOf(Learner learner) {
        return decisions.get(learner).sources().stream()
                .filter(source -> source.submission().learnerId().isPresent())
                .flatMap(source -> ledger.ownersOf(source.name()).stream())
                .filter(member -> !file.cellOf(member).isExemption())
                .toList();
    }

    private Optional<Notice> groupMarkNotice(Learner learner) {
        List<Learner> group = groupOf(learner);
        long distinctMarks = group.stream()
                .map(member -> uploadOf(member).orElse(file.cellOf(member).text()))
                .map(cell -> CellNumbers.parse(cell).map(BigDecimal::stripTrailingZeros))
                .distinct()
                .count();
        if (distinctMarks < 2
                || group.stream().allMatch(member -> uploadOf(member).isEmpty())) {
            return Optional.empty();
        }
        return notice(
                "the members' marks differ, but Canvas gives the last imported mark to the whole group",
                "before the import, tick " + INDIVIDUAL_GRADES + " in the assignment");
    }

    /** The learner's cell in the file to upload; empty if the file has no row for the learner. */
    private Optional<String> uploadOf(Learner learner) {
        return decisions
                .get(learner)
                .mark()
                .filter(mark -> file.conflict(learner, mark).isEmpty() && file.changes(learner, mark))
                .map(file::written);
    }

    /** A mark that the kit did not export counts as the instructor's. Warns if Canvas may have set it instead. */
    private Optional<Notice> alteredMarkNotice(Learner learner) {
        RosterCell cell = file.cellOf(learner);
        Optional<BigDecimal> sent = CellNumbers.parse(cell.lastExported());
        Optional<BigDecimal> stored = CellNumbers.parse(cell.text());
        boolean hasConflict = decisions
                .get(learner)
                .mark()
                .flatMap(mark -> file.conflict(learner, mark))
                .isPresent();
        if (!hasConflict || cell.source().isPresent() || sent.isEmpty() || stored.isEmpty()) {
            return Optional.empty();
        }
        String found = "the kit exported " + cell.lastExported() + ", and Canvas has " + cell.text() + ", perhaps ";
        if (groupOf(learner).stream()
                .anyMatch(member ->
                        file.column().shows(cell.text(), file.cellOf(member).lastExported()))) {
            return notice(
                    found + "because it gave one member's mark to the whole group",
                    "if so, tick " + INDIVIDUAL_GRADES + " in the assignment, and add --overwrite");
        }
        if (stored.get().compareTo(sent.get()) < 0 && isFlaggedLate(learner)) {
            return notice(
                    found + "because of its own late policy",
                    "to undo that, set the submission's status to \"None\" in Canvas, and export the gradebook again");
        }
        if (sent.get().signum() > 0 && stored.get().signum() > 0 && file.isAllOrNothing()) {
            return notice(
                    found + "because the assignment is graded as \"Complete/Incomplete\"",
                    "if so, change it to \"Points\", and add --overwrite");
        }
        return Optional.empty();
    }

    private boolean isFlaggedLate(Learner learner) {
        return decisions.get(learner).sources().stream()
                .anyMatch(source -> source.history() instanceof History.Uploads uploads
                        && uploads.isFlaggedLate().orElse(false));
    }

    private static Optional<Notice> notice(String text, String remedy) {
        return Optional.of(new Notice(Notice.Kind.PLATFORM, text, remedy));
    }
}
