package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells whether the checks of a lab notice a {@link Bug}. A course may have dropped or replaced all that do. */
public final class BugDetector {

    private final Grader grader;
    private final SubjectLoader loader;
    private final long seed;
    private final Map<Bug, Boolean> noticed = new HashMap<>();

    public BugDetector(Grader grader, SubjectLoader loader, long seed) {
        this.grader = grader;
        this.loader = loader;
        this.seed = seed;
    }

    /** Whether a check of the tasks fails on the bug, even one that costs no points. */
    public boolean notices(Bug bug) {
        return noticed.computeIfAbsent(bug, first -> Ungradable.orFault(() -> failsACheck(bug)));
    }

    private boolean failsACheck(Bug bug) throws Ungradable {
        Lab lab = grader.lab();
        // A check of the bug's own task nearly always notices it, so these run first.
        List<CheckInfo> checks = grader.catalogue().base().stream()
                .filter(check -> !lab.onlySeeksSymptom(check.id()))
                .sorted(Comparator.comparing(
                        check -> !check.item().id().equals(bug.mutant().declared())))
                .toList();
        try (LoadedSubject subject = loader.load(bug.asSubmission(lab))) {
            return grader.firstKiller(subject, seed, checks).isPresent();
        }
    }
}
