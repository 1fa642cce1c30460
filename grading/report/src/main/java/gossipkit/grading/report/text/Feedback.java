package gossipkit.grading.report.text;

import gossipkit.grading.core.result.Points;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a course adds to the top of a report. All text in it is safe to print.
 *
 * @param learners the names of those who get the report, if the roster has them
 * @param paragraphs on the mark, and on which code was graded
 * @param finalMark present if the first paragraph states the final mark
 * @param comments the instructor's own words on the code; each may have several lines
 */
public record Feedback(
        Optional<String> learners, List<String> paragraphs, Optional<Points> finalMark, List<String> comments) {

    private static final String ONLY_CHECKS = "the score and the verdict below count only the checks of your code";

    public Feedback(List<String> paragraphs, Optional<Points> finalMark) {
        this(Optional.empty(), paragraphs, finalMark, List.of());
    }

    public Feedback(List<String> paragraphs) {
        this(paragraphs, Optional.empty());
    }

    /** The paragraph that states the final mark, if there is one. */
    public Optional<String> mark() {
        return paragraphs.stream().findFirst().filter(_ -> finalMark.isPresent());
    }

    public List<String> afterMark() {
        return paragraphs.stream().skip(finalMark.isPresent() ? 1 : 0).toList();
    }

    /** The paragraphs, and then the comments. */
    public List<String> all() {
        return Stream.concat(paragraphs.stream(), comments.stream()).toList();
    }

    /** Whether the paragraphs give the mark, or say where it is or why there is none. The score is then not the mark. */
    public boolean supersedesScore() {
        return finalMark.isPresent() || paragraphs.contains(ONLY_CHECKS);
    }

    public Feedback and(List<String> more) {
        return new Feedback(
                learners, Stream.concat(paragraphs.stream(), more.stream()).toList(), finalMark, comments);
    }

    public Feedback withComments(List<String> others) {
        return new Feedback(learners, paragraphs, finalMark, others);
    }

    public Feedback withLearners(Optional<String> names) {
        return new Feedback(names, paragraphs, finalMark, comments);
    }

    /** Adds a note that the score below counts only the checks, and so may differ from the mark. */
    public Feedback aboveChecks() {
        return paragraphs.isEmpty() ? this : and(List.of(ONLY_CHECKS));
    }

    /** What stands above a report in plain text, with an empty line after it; empty if there is nothing to say. */
    public String text() {
        String said = all().isEmpty()
                ? ""
                : "From your instructor\n" + String.join("\n", all()).indent(2) + "\n";
        return learners.map(names -> "Report for " + names + "\n\n").orElse("") + said;
    }
}
