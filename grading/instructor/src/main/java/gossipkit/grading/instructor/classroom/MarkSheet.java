package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.instructor.classroom.Gradebook.Problem;
import gossipkit.grading.instructor.classroom.marking.Mark;
import gossipkit.grading.instructor.classroom.platform.Roster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the class report shows of a gradebook. All text in it is safe to print.
 *
 * @param problems the submissions that fit nobody, and then the learners whose mark is not written
 * @param zeros the learners whose written mark is 0, and why
 * @param failed the learners who have enough points but do not pass, and why
 * @param authors the learners, by the name of their submission
 * @param passes how many pass by their written marks, in words; empty if each mark is just the score
 */
public record MarkSheet(
        List<Problem> problems,
        List<Problem> zeros,
        List<Problem> failed,
        Map<String, List<Author>> authors,
        Optional<String> passes) {

    /**
     * One author of a submission.
     *
     * @param name as on the roster, or else the submission's
     * @param mark empty if there is none
     * @param written whether the mark goes to the platform
     */
    public record Author(String name, Optional<Mark> mark, boolean written) {}

    static MarkSheet of(Roster roster, List<LearnerResult> results, List<Problem> problems, int passMark) {
        List<Problem> zeros = new ArrayList<>();
        List<Problem> failed = new ArrayList<>();
        Map<String, List<Author>> authors = new HashMap<>();
        for (LearnerResult result : results) {
            String name = Harmless.name(roster.labelOf(result.learner()));
            Optional<Points> points = result.writtenMark().map(Mark::points);
            if (points.equals(Optional.of(Points.ZERO))) {
                zeros.add(new Problem(name, result.remark()));
            }
            result.writtenMark()
                    .filter(mark -> mark.failsDespite(passMark))
                    .ifPresent(mark -> failed.add(new Problem(name, mark.remark())));
            for (Submission submission : result.submissions()) {
                String own = Harmless.name(submission.name());
                authors.computeIfAbsent(own, first -> new ArrayList<>())
                        .add(new Author(roster.format().isPresent() ? name : own, result.mark(), result.isWritten()));
            }
        }
        return new MarkSheet(problems, zeros, failed, authors, passes(results));
    }

    static Optional<String> passes(List<LearnerResult> results) {
        List<Mark> marks = results.stream()
                .flatMap(result -> result.writtenMark().stream())
                .toList();
        return marks.stream().allMatch(mark -> mark.account().isEmpty())
                ? Optional.empty()
                : Optional.of(marks.stream().filter(Mark::passed).count() + " of " + marks.size() + " passed");
    }

    /** The final marks of a submission's authors, in words; empty if they are just its score. */
    public String marksOf(String submission) {
        List<Author> all = authorsOf(Harmless.name(submission));
        if (all.stream()
                .allMatch(author ->
                        author.written && author.mark.orElseThrow().account().isEmpty())) {
            return "";
        }
        return all.stream()
                .map(author -> author.mark
                        .map(mark -> "final mark " + mark.points() + (author.written ? "" : " (not written)"))
                        .orElse("no mark"))
                .collect(Collectors.joining(", "));
    }

    /** Empty if the roster does not say whose that submission is. */
    public List<Author> authorsOf(String submission) {
        return authors.getOrDefault(submission, List.of());
    }
}
