package gossipkit.grading.core.compat;

import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LimitFactor;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.Strictness;
import gossipkit.grading.core.imported.TestClassRun;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Infers {@code strictLimits} for a {@code lab.yaml} of release 1.5.0 or earlier, which lacks that key. */
public final class OldLimits implements Strictness {

    /** Whether the lab's {@code limitFactor} is above what its reference needs. A factor of 1 never is. */
    @Override
    public boolean isStrict(Lab lab, SortedMap<String, String> reference) {
        if (lab.limitFactor() == 1) {
            return false;
        }
        try (CheckSandbox sandbox = new CheckSandbox(lab);
                LinkedSubject.Sandbox process = sandbox.open(new Budget())) {
            LinkedSubject subject = new LinkedSubject(
                    new Subjects().compile(new SubjectSources("the reference", lab, reference)), Optional.of(process));
            List<Usage> used = new ArrayList<>();
            for (CheckInfo check : CheckCatalogue.unverified(lab).checks()) {
                // Run with seed 1, and with 0 tries to shrink a failure.
                CheckAnswer answer =
                        new TestClassRun(check, subject, process, 1, CallLimits.times(lab.limitFactor())).answer(0);
                if (answer.ending().kind().isCutOff()) {
                    return false;
                }
                used.add(answer.usage());
            }
            return lab.limitFactor() > LimitFactor.neededFor(used);
        } catch (HostGone hangs) {
            return false;
        } catch (Ungradable why) {
            // The first grade reports what is wrong with the reference.
            why.requireSubjectAtFault();
            return false;
        }
    }
}
