package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.engine.ImportedRun;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import java.util.Optional;

/** Runs checks on one version of a lab's classes after another, all in one warm process in the sandbox. */
record TrialBench(Subjects subjects, LinkedSubject.Sandbox sandbox) {
    /** The limits of a lab are at least so many times what its reference needs. */
    static final int HEADROOM = 10;

    LinkedSubject link(CompiledSubject compiled) {
        return new LinkedSubject(compiled, Optional.of(sandbox));
    }

    /** A run that loses its process counts as endless. */
    CheckAnswer run(LinkedSubject subject, CheckInfo check, long seed, CallLimits limits) {
        try {
            return subject.notCompiled(check)
                    .orElseGet(() -> sandbox.run(
                            subject.tests(check.hidden()),
                            subject.classes(),
                            ImportedRun.request(check, subject, seed, 0, limits)));
        } catch (HostGone gone) {
            return CheckAnswer.of(Kind.ENDLESS, gone.getMessage());
        }
    }
}
