package gossipkit.grading.gradebook;

import gossipkit.grading.gradebook.decision.Grades;
import gossipkit.grading.gradebook.decision.LostPoints;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The grades that a batch has entered so far, from any thread. */
final class EnteredGrades implements Grades {

    private final Map<Map.Entry<String, Work>, Score> scores = new ConcurrentHashMap<>();
    private final Map<Map.Entry<String, Work>, List<LostPoints>> losses = new ConcurrentHashMap<>();
    private final Map<String, String> withheld = new ConcurrentHashMap<>();

    void enter(String name, Work work, Score score) {
        scores.put(Map.entry(name, work), score);
    }

    void enterLosses(String name, Work work, List<LostPoints> lost) {
        losses.put(Map.entry(name, work), lost);
    }

    void withhold(String name, String reason) {
        withheld.put(name, reason);
    }

    @Override
    public Optional<Score> scoreOf(String name, Work work) {
        return Optional.ofNullable(scores.get(Map.entry(name, work)));
    }

    @Override
    public Optional<String> whyWithheld(String name) {
        return Optional.ofNullable(withheld.get(name));
    }

    @Override
    public List<LostPoints> lossesOf(String name) {
        return Stream.of(Work.values())
                .flatMap(work -> losses.getOrDefault(Map.entry(name, work), List.of()).stream())
                .toList();
    }
}
