package gossipkit.grading.importer;

import gossipkit.grading.core.imported.ClassRun;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import java.util.Optional;

/** Runs checks on one version of a lab's classes after another, all in one warm process in the sandbox. */
record TrialBench(Subjects subjects, LinkedSubject.Sandbox sandbox) {
    LinkedSubject link(CompiledSubject compiled) {
        return new LinkedSubject(compiled, Optional.of(sandbox));
    }

    /** Whether a check that runs with its class passes without the others. */
    boolean passesAlone(LinkedSubject subject, CheckInfo check, long seed, CallLimits limits) {
        return ClassRun.isShared(check)
                && subject.notCompiled(check).isEmpty()
                && new ClassRun(check, subject, sandbox, seed, limits)
                                .alone(0)
                                .ending()
                                .kind()
                        == Kind.PASSED;
    }

    /** A run that loses its process counts as endless. */
    CheckAnswer run(LinkedSubject subject, CheckInfo check, long seed, CallLimits limits) {
        try {
            CheckAnswer answer = new ClassRun(check, subject, sandbox, seed, limits).answer(0);
            boolean lost = answer.ending().kind().isCutOff() && answer.ending().kind() != Kind.ENDLESS;
            return lost ? CheckAnswer.of(Kind.ENDLESS, answer.ending().message()) : answer;
        } catch (HostGone gone) {
            return CheckAnswer.of(Kind.ENDLESS, gone.getMessage());
        }
    }
}
