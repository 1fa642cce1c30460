package gossipkit.grading.gradebook.decision;

import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.util.List;
import java.util.Optional;

/** What grading has found so far, by the name of a submission or of a version. */
public interface Grades {

    Optional<Score> scoreOf(String name, Work work);

    /** Why there is no score, although grading was tried. */
    Optional<String> whyWithheld(String name);

    List<LostPoints> lossesOf(String name);
}
