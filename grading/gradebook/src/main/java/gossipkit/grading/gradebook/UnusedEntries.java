package gossipkit.grading.gradebook;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.handin.Notice;
import gossipkit.grading.gradebook.platform.PlatformDate;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Creates notices for a learner's entries in the instructor's tables (--adjust, --late) that have no effect.
 * A quoted word such as "until" is a column there. {@link LearnerTerms} explains typed and adjusted days.
 *
 * @param own the learner's submissions
 */
record UnusedEntries(MarkingScheme scheme, HandInTracker handIns, LearnerTerms terms, List<Submission> own) {

    List<Notice> notices(Optional<Mark> mark, Function<MarkingScheme.Work, Score> scores) {
        List<Notice> notices = new ArrayList<>();
        terms.unused.forEach((text, remedy) -> notices.add(notice(text, remedy)));
        if (terms.mark.isPresent()) {
            replacedByMark().ifPresent(notices::add);
        } else if (mark.isEmpty()) {
            withoutMark().ifPresent(notices::add);
        } else {
            noticeOfCappedPoints(mark.get(), scheme.markWithoutCorrections(scores, terms))
                    .ifPresent(notices::add);
            unusedExtension().ifPresent(notices::add);
        }
        return notices;
    }

    private Optional<Notice> replacedByMark() {
        List<String> columns = columnsWithPoints();
        if (terms.hasAdjustedDays || terms.hasTypedDays && terms.isLate()) {
            columns.add("days");
        }
        terms.extension.ifPresent(any -> columns.add("until"));
        return noticeFor(columns, "\"mark\" replaces the whole sum", "to use the sum, remove \"mark\" from --adjust");
    }

    /** The entries that are unused for lack of a mark, except those that the reason for that lack already names. */
    private Optional<Notice> withoutMark() {
        List<String> columns = columnsWithPoints();
        if (own.isEmpty() && terms.hasAdjustedDays && !terms.isLate()) {
            columns.add("days");
        }
        return noticeFor(columns, "there is no mark", "to give one anyway, enter \"mark\" in --adjust")
                .filter(any -> own.isEmpty() || scheme.missingParts(terms).isEmpty());
    }

    private List<String> columnsWithPoints() {
        List<String> columns = new ArrayList<>(terms.corrections.isEmpty() ? List.of() : List.of("points"));
        scheme.parts().keySet().stream().filter(terms.parts::containsKey).forEach(columns::add);
        return columns;
    }

    private Optional<Notice> noticeOfCappedPoints(Mark corrected, Mark uncorrected) {
        Points typed =
                terms.corrections.stream().map(LearnerTerms.Correction::points).reduce(Points.ZERO, Points::plus);
        Points change = corrected.points().minus(uncorrected.points());
        if (Math.abs(change.tenths()) >= Math.abs(typed.tenths())) {
            return Optional.empty();
        }
        return Optional.of(notice(
                "\"points\" of " + typed + " change the mark by " + change + ", because it stays between 0 and 100",
                "to set the mark yourself, enter \"mark\" in place of \"points\" in --adjust"));
    }

    private Optional<Notice> unusedExtension() {
        if (terms.extension.isEmpty()) {
            return Optional.empty();
        }
        List<String> until = List.of("until");
        if (own.isEmpty()) {
            return noticeFor(until, "there is no submission", "grade again when the work has arrived");
        }
        if (terms.hasTypedDays) {
            return noticeFor(until, "\"days\" of 0 excuses any delay", "to apply the extension, remove \"days\"");
        }
        return handIns.dueTimeOf(own.get(0).name(), Optional.empty())
                .filter(terms.extension.get().lastMinute()::isBefore)
                .flatMap(due -> noticeFor(
                        until,
                        "the roster or a team member has a later due time, " + PlatformDate.text(due),
                        "to count late days anyway, enter \"days\" in its place"));
    }

    private static Optional<Notice> noticeFor(List<String> columns, String cause, String remedy) {
        String subject = "\"" + String.join("\" and \"", columns) + (columns.size() == 1 ? "\" does" : "\" do");
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of(notice(subject + " not count for this learner, because " + cause, remedy));
    }

    private static Notice notice(String text, String remedy) {
        return new Notice(Notice.Kind.UNUSED_ENTRY, text, remedy);
    }
}
