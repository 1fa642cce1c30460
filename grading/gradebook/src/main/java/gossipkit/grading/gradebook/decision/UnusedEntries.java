package gossipkit.grading.gradebook.decision;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.ledger.Entries;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.platform.PlatformDate;
import gossipkit.grading.report.marking.Correction;
import gossipkit.grading.report.marking.Lateness;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkTerms;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Creates notices for a learner's entries in the instructor's tables (--adjust, --late) that have no effect. A quoted
 * word such as "until" is a column there.
 *
 * @param own the learner's submissions
 */
record UnusedEntries(Policy policy, Entries entries, List<Source> own) {

    List<Notice> notices(Optional<Mark> mark, Function<Work, Score> scores, MarkTerms terms) {
        List<Notice> notices = new ArrayList<>(entries.unused());
        if (entries.mark().isPresent()) {
            replacedByMark().ifPresent(notices::add);
        } else if (mark.isEmpty()) {
            withoutMark().ifPresent(notices::add);
        } else {
            noticeOfCappedPoints(mark.get(), policy.scheme().markWithoutCorrections(scores, terms))
                    .ifPresent(notices::add);
            unusedExtension().ifPresent(notices::add);
            unusedCommit().ifPresent(notices::add);
        }
        return notices;
    }

    private Optional<Notice> replacedByMark() {
        List<String> columns = columnsWithPoints();
        entries.days().filter(Entries.Days::isDeliberate).ifPresent(_ -> columns.add("days"));
        entries.extension().ifPresent(_ -> columns.add("until"));
        entries.commit().ifPresent(_ -> columns.add("commit"));
        return noticeFor(columns, "\"mark\" replaces the whole sum", "to use the sum, remove \"mark\" from --adjust");
    }

    /** The entries that are unused for lack of a mark, except those that the reason for that lack already names. */
    private Optional<Notice> withoutMark() {
        if (!own.isEmpty() && !policy.scheme().missingParts(entries.terms()).isEmpty()) {
            return Optional.empty();
        }
        List<String> columns = columnsWithPoints();
        Lateness typed = entries.terms().lateness();
        if (own.isEmpty() && typed.isAdjusted() && !typed.isLate()) {
            columns.add("days");
        }
        return noticeFor(columns, "there is no mark", "to give one anyway, enter \"mark\" in --adjust");
    }

    private List<String> columnsWithPoints() {
        List<String> columns = new ArrayList<>(entries.corrections().isEmpty() ? List.of() : List.of("points"));
        policy.scheme().parts().keySet().stream()
                .filter(entries.parts()::containsKey)
                .forEach(columns::add);
        return columns;
    }

    private Optional<Notice> noticeOfCappedPoints(Mark corrected, Mark uncorrected) {
        Points typed = entries.corrections().stream().map(Correction::points).reduce(Points.ZERO, Points::plus);
        Points change = corrected.points().minus(uncorrected.points());
        if (Math.abs(change.tenths()) >= Math.abs(typed.tenths())) {
            return Optional.empty();
        }
        return Optional.of(new Notice(
                Notice.Kind.UNUSED_ENTRY,
                "\"points\" of " + typed + " change the mark by " + change + ", because it stays between 0 and 100",
                "to set the mark yourself, enter \"mark\" in place of \"points\" in --adjust"));
    }

    private Optional<Notice> unusedExtension() {
        if (entries.extension().isEmpty()) {
            return Optional.empty();
        }
        List<String> until = List.of("until");
        if (own.isEmpty()) {
            return noticeFor(until, "there is no submission", "grade again when the work has arrived");
        }
        Source source = own.getFirst();
        if (source.isClone()
                ? policy.daysForCommits(entries).isPresent()
                : entries.days().isPresent()) {
            return noticeFor(until, "\"days\" of 0 excuses any delay", "to apply the extension, remove \"days\"");
        }
        return source.authors()
                .dueTime(Optional.empty(), policy.late())
                .lastMinute()
                .filter(entries.extension().get().lastMinute()::isBefore)
                .flatMap(due -> noticeFor(
                        until,
                        "the roster or a team member has a later due time, " + PlatformDate.text(due),
                        "to count late days anyway, enter \"days\" in its place"));
    }

    private Optional<Notice> unusedCommit() {
        return entries.commit().isPresent() && own.stream().noneMatch(Source::isClone)
                ? noticeFor(List.of("commit"), "the submission is no git clone", "remove it")
                : Optional.empty();
    }

    private static Optional<Notice> noticeFor(List<String> columns, String cause, String remedy) {
        String subject = "\"" + String.join("\" and \"", columns) + (columns.size() == 1 ? "\" does" : "\" do");
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of(new Notice(
                        Notice.Kind.UNUSED_ENTRY, subject + " not count for this learner, because " + cause, remedy));
    }
}
