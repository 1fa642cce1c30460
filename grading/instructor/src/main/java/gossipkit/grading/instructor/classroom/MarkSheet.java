package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.instructor.classroom.Gradebook.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the class report shows of a gradebook. All text in it is safe to print.
 *
 * @param problems the submissions that fit nobody, and then the learners whose mark is not written
 * @param zeros the learners whose written mark is 0, and why
 * @param authors the learners on the roster, by the name of their submission; empty without a roster
 */
public record MarkSheet(List<Problem> problems, List<Problem> zeros, Map<String, List<Author>> authors) {

    /**
     * One author of a submission.
     *
     * @param name as on the roster
     * @param mark of 100, after all adjustments; empty if none is written
     */
    public record Author(String name, Optional<Points> mark) {}

    static MarkSheet of(Roster roster, List<LearnerResult> results, List<Problem> problems) {
        List<Problem> zeros = new ArrayList<>();
        Map<String, List<Author>> authors = new HashMap<>();
        for (LearnerResult result : results) {
            String name = Entry.printable(roster.labelOf(result.learner()));
            Optional<Points> points = result.writtenMark().map(Mark::points);
            if (points.equals(Optional.of(Points.ZERO))) {
                zeros.add(new Problem(name, result.remark()));
            }
            for (String submission : result.submissions()) {
                authors.computeIfAbsent(Entry.printable(submission), first -> new ArrayList<>())
                        .add(new Author(name, points));
            }
        }
        return new MarkSheet(problems, zeros, roster.format().isPresent() ? authors : Map.of());
    }

    /** The sheet that follows from the grades alone, for a report that must not name learners. */
    static MarkSheet of(List<Entry> entries) {
        return new MarkSheet(
                entries.stream()
                        .filter(entry -> !entry.counts())
                        .map(MarkSheet::problem)
                        .toList(),
                entries.stream()
                        .filter(entry -> entry.counts() && entry.score().equals(Points.ZERO))
                        .map(MarkSheet::problem)
                        .toList(),
                Map.of());
    }

    private static Problem problem(Entry entry) {
        return new Problem(entry.name(), entry.isGraded() ? "the checks give no points" : entry.whyNoGrade());
    }

    /** Empty if the roster does not say whose that submission is. */
    public List<Author> authorsOf(String submission) {
        return authors.getOrDefault(submission, List.of());
    }
}
