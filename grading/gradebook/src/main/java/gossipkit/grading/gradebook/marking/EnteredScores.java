package gossipkit.grading.gradebook.marking;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The scores that a batch has entered so far, from any thread, by the name of a submission or of a version. */
public final class EnteredScores {

    private final MarkingScheme scheme;
    private final Map<Map.Entry<String, Work>, Score> scores = new ConcurrentHashMap<>();
    private final Map<String, String> withheld = new ConcurrentHashMap<>();

    public EnteredScores(MarkingScheme scheme) {
        this.scheme = scheme;
    }

    public MarkingScheme scheme() {
        return scheme;
    }

    public void enter(String name, Work work, Score score) {
        scores.put(Map.entry(name, work), score);
    }

    public void withhold(String name, String reason) {
        withheld.put(name, reason);
    }

    public Optional<Score> find(String name, Work work) {
        return Optional.ofNullable(scores.get(Map.entry(name, work)));
    }

    public boolean isScored(String name) {
        return find(name, scheme.work()).isPresent();
    }

    public Optional<String> whyWithheld(String name) {
        return Optional.ofNullable(withheld.get(name));
    }

    /** The mark under terms that allow one; empty if the code has no score. */
    public Optional<Mark> markOf(String name, LearnerTerms terms) {
        return isScored(name) && whyWithheld(name).isEmpty()
                ? Optional.of(scheme.mark(work -> find(name, work).orElse(Score.of(Points.ZERO, "")), terms))
                : Optional.empty();
    }

    /** The mark of perfect work under those terms. */
    public Mark highestMark(LearnerTerms terms) {
        return scheme.mark(work -> Score.of(Points.of(100), ""), terms);
    }
}
