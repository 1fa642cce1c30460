package gossipkit.grading.report.text;

import gossipkit.grading.core.result.Points;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The instructor's paragraphs at the top of a report.
 *
 * @param finalMark present if the first paragraph states the final mark
 */
public record Feedback(List<String> paragraphs, Optional<Points> finalMark) {

    public Feedback(List<String> paragraphs) {
        this(paragraphs, Optional.empty());
    }

    /** The paragraph that states the final mark, if there is one. */
    public Optional<String> mark() {
        return paragraphs.stream().findFirst().filter(first -> finalMark.isPresent());
    }

    public List<String> afterMark() {
        return paragraphs.stream().skip(finalMark.isPresent() ? 1 : 0).toList();
    }

    public Feedback and(List<String> more) {
        return new Feedback(Stream.concat(paragraphs.stream(), more.stream()).toList(), finalMark);
    }

    /** Adds a note that the score below counts only the checks, and so may differ from the mark. */
    public Feedback aboveChecks() {
        String note = "the score and the verdict below count only the checks of your code";
        return paragraphs.isEmpty() ? this : and(List.of(note));
    }
}
