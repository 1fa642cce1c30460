package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.instructor.classroom.Gradebook.Problem;
import gossipkit.grading.instructor.classroom.handin.Notice;
import gossipkit.grading.instructor.classroom.marking.Mark;
import gossipkit.grading.instructor.classroom.platform.MarkColumn;
import gossipkit.grading.instructor.classroom.platform.Roster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The last lines on the screen: what to look at, and totals that an instructor can check at a glance.
 *
 * @param column where the marks go; empty without a roster
 * @param strangers the submissions whose authors are not clear
 * @param steps how to upload, if the platform takes files of its own
 */
record MarksSummary(
        Roster roster,
        int passMark,
        Optional<MarkColumn> column,
        List<LearnerResult> results,
        List<Problem> strangers,
        Optional<String> steps) {

    private static final int LIST_LINES_MAX = 10;
    private static final int LINE_CHARS_MAX = 400;

    String text(Path out) {
        List<String> lines = new ArrayList<>();
        lines.add("marks: " + out.resolve(Gradebook.MARKS));
        lines.add("  (the scores of the checks, after lateness and adjustments)");
        if (column.isPresent() && steps.isEmpty()) {
            lines.add("to import into the platform: " + out.resolve(Gradebook.IMPORT));
        }
        List<Problem> unmarked = problems(result -> result.mark().isEmpty());
        List<Problem> kept = problems(result -> result.mark().isPresent());
        list("no mark for ", strangers, lines);
        list("no mark for ", unmarked, lines);
        list("not written for ", kept, lines);
        list("0 points for ", remarks(mark -> mark.points().equals(Points.ZERO)), lines);
        list(
                "adjusted for ",
                remarks(mark -> !mark.account().isEmpty() && mark.points().tenths() > 0),
                lines);
        for (Notice.Kind kind : Notice.Kind.values()) {
            if (kind == Notice.Kind.CHANGE) {
                notices(kind).forEach(change -> lines.add("the upload changes " + change));
            } else {
                list("check ", notices(kind), lines);
            }
        }
        if (!strangers.isEmpty()
                && roster.isPlain()
                && results.stream().allMatch(result -> result.submissions().isEmpty())) {
            lines.add("no submission fits anybody. Check the header: " + Roster.LAYOUT.advice());
        }
        lines.add("");
        MarkSheet.passes(results).ifPresent(passes -> lines.add("by the final marks, " + passes));
        int failed = remarks(mark -> mark.failsDespite(passMark)).size();
        if (failed > 0) {
            lines.add(counted(failed, "learner has", "learners have")
                    + " enough points, but did not pass. That lowers no mark: " + Gradebook.MARKS
                    + " says who and why");
        }
        int capped = remarks(Mark::capped).size();
        if (capped > 0) {
            lines.add(counted(capped, "mark is", "marks are") + " lowered by maxIfNotPassed");
        }
        lines.add(written());
        long locked = results.stream()
                .filter(result -> result.is(Omission.Kind.LOCKED))
                .count();
        if (locked > 0) {
            lines.add(counted(locked, "mark is", "marks are") + " not written, because the roster allows no change");
        }
        if (kept.size() > locked) {
            lines.add(counted(kept.size() - locked, "mark is", "marks are")
                    + " not written, because the column has other marks. --overwrite replaces them all, also those"
                    + " set by hand");
        }
        lines.add(counted(unmarked.size(), "learner has", "learners have") + " no mark");
        column.ifPresent(
                present -> lines.add(counted(strangers.size(), "submission fits", "submissions fit") + " nobody"));
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining()) + steps.orElse("");
    }

    /** Those who only handed in nothing come last, so that a cut list still shows what needs work. */
    private List<Problem> problems(Predicate<LearnerResult> kind) {
        return results.stream()
                .filter(result -> !result.isWritten())
                .filter(kind)
                .sorted(Comparator.comparing(result -> result.is(Omission.Kind.NO_SUBMISSION)))
                .map(result -> result.problemIn(roster))
                .toList();
    }

    private List<Problem> remarks(Predicate<Mark> kind) {
        return results.stream()
                .flatMap(result -> result.writtenMark().filter(kind).stream()
                        .map(mark -> new Problem(roster.labelOf(result.learner()), mark.remark())))
                .toList();
    }

    private List<Problem> notices(Notice.Kind kind) {
        return results.stream()
                .flatMap(result -> result.notices().stream()
                        .filter(notice -> notice.kind() == kind)
                        .map(notice -> new Problem(roster.labelOf(result.learner()), notice.text())))
                .toList();
    }

    private static void list(String prefix, List<Problem> problems, List<String> lines) {
        problems.stream()
                .limit(LIST_LINES_MAX)
                .forEach(problem -> lines.add(Harmless.line(prefix + problem, LINE_CHARS_MAX)));
        if (problems.size() > LIST_LINES_MAX) {
            lines.add("... and " + (problems.size() - LIST_LINES_MAX) + " more: see " + Gradebook.MARKS);
        }
    }

    private String written() {
        List<LearnerResult> written =
                results.stream().filter(LearnerResult::isWritten).toList();
        long zeros = written.stream()
                .filter(result -> column.flatMap(MarkColumn::scale).isEmpty())
                .filter(result -> result.mark().orElseThrow().points().equals(Points.ZERO))
                .count();
        long withoutSubmission = written.stream()
                .filter(result -> result.submissions().isEmpty())
                .count();
        long unchanged = steps.isPresent()
                ? written.stream().filter(result -> !result.changesRow()).count()
                : 0;
        String place = column.map(MarkColumn::toString).orElse(Gradebook.MARKS + ", out of 100");
        return counted(written.size(), "mark", "marks") + " written to " + Harmless.part(place, LINE_CHARS_MAX)
                + (zeros == 0 ? "" : "; " + counted(zeros, "is", "are") + " 0")
                + (unchanged == 0 ? "" : "; " + counted(unchanged, "is", "are") + " on the platform already")
                + (withoutSubmission == 0
                        ? ""
                        : "; " + counted(withoutSubmission, "is", "are") + " from --adjust, without a submission");
    }

    static String counted(long count, String one, String several) {
        return count + " " + (count == 1 ? one : several);
    }
}
