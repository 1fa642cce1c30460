package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Usage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The {@code limitFactor} of a lab. The import writes what the reference needs, so a higher one is the teacher's. */
public final class LimitFactor {

    /** The limits of a lab are at least so many times what its reference needs. */
    public static final int HEADROOM = 10;

    /** A handout has no reference, so the build records the answer in this index. */
    static final String CHOSEN = "chosen-limit.txt";

    private LimitFactor() {}

    /** The factor for a reference that has used so much in each check. */
    public static int neededFor(Collection<Usage> checks) {
        double share = (double) checks.stream().mapToLong(Usage::steps).sum() / Limits.STEPS_OF_TASK;
        for (Usage used : checks) {
            share = Math.max(share, (double) used.stepsOfCallMax() / Limits.STEPS_OF_CALL);
            share = Math.max(share, (double) used.callsOfCaseMax() / Limits.CALLS_OF_CHECK);
        }
        return (int) Math.max(1, Math.ceil(share * HEADROOM));
    }

    static boolean isChosen(Lab lab) {
        return lab.limitFactor() > 1 && lab.project().index(CHOSEN, false).isPresent();
    }

    /** Runs the current checks on the reference, unless the lab has the lowest factor. */
    static boolean exceedsNeed(Lab lab, SortedMap<String, String> reference) {
        if (lab.limitFactor() == 1) {
            return false;
        }
        try (CheckSandbox sandbox = new CheckSandbox(lab);
                LinkedSubject.Sandbox process = sandbox.open(new Budget())) {
            LinkedSubject subject = new LinkedSubject(
                    new Subjects().compile(new SubjectSources("the reference", lab, reference)), Optional.of(process));
            List<Usage> used = new ArrayList<>();
            for (CheckInfo check : CheckCatalogue.unverified(lab).checks()) {
                CheckAnswer answer =
                        new ClassRun(check, subject, process, 1, CallLimits.times(lab.limitFactor())).answer(0);
                if (answer.ending().kind().isCutOff()) {
                    return false;
                }
                used.add(answer.usage());
            }
            return lab.limitFactor() > neededFor(used);
        } catch (HostGone hangs) {
            return false;
        } catch (Ungradable why) {
            // The first grade reports what is wrong with the reference.
            why.requireSubjectAtFault();
            return false;
        }
    }
}
