package gossipkit.grading.core.engine;

import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.function.Predicate;

/** Keeps a report from calling the absence of the next task a classic mistake. It changes neither points nor pass. */
final class Omissions {

    private Omissions() {}

    /**
     * The next task is the first without points, if it and all later ones still have a TODO. TODOs may be
     * left in written code, so there must be several such tasks, and most of them must fail.
     */
    static GradeReport markedIn(GradeReport report, LoadedSubject subject) {
        List<ItemReport> rest = report.items().stream()
                .dropWhile(task -> task.points().tenths() > 0)
                .toList();
        Predicate<ItemReport> hasTodo = task ->
                subject.origin().stream().anyMatch(origin -> origin.sources().hasTodo(task.item()));
        long full = rest.stream().filter(ItemReport::isFull).count();
        if (rest.size() < 2 || !rest.stream().allMatch(hasTodo) || 2 * full >= rest.size()) {
            return report;
        }
        List<CheckReport> ofNext = rest.get(0).checks();
        return report.withEachCheck(check ->
                check.showsClassicMistake() && ofNext.contains(check) ? check.asOmission(report.lab()) : check);
    }
}
