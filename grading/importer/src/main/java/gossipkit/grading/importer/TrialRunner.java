package gossipkit.grading.importer;

import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.TestClassRun;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import java.util.Optional;

/** Runs an imported lab's checks on its reference, starter and mutants, one after another in one sandboxed process. */
record TrialRunner(Subjects subjects, LinkedSubject.Sandbox sandbox) {
    private static final int NO_SHRINKING = 0;

    LinkedSubject link(CompiledSubject compiled) {
        return new LinkedSubject(compiled, Optional.of(sandbox));
    }

    /** Whether a check that normally runs together with the rest of its test class passes when it runs alone. */
    boolean passesAlone(LinkedSubject subject, CheckInfo check, long seed, CallLimits limits) {
        return TestClassRun.isShared(check)
                && subject.notCompiled(check).isEmpty()
                && alone(subject, check, seed, limits) == Kind.PASSED;
    }

    /** How a check ends without the other tests of its class. */
    Kind alone(LinkedSubject subject, CheckInfo check, long seed, CallLimits limits) {
        return new TestClassRun(check, subject, sandbox, seed, limits)
                .alone(NO_SHRINKING)
                .ending()
                .kind();
    }

    /** Runs the class of that check until a test fails. That spares a mutant the later tests, which may be slow. */
    Optional<CheckInfo> runUntilFailure(LinkedSubject subject, CheckInfo check, long seed, CallLimits limits) {
        try {
            return new TestClassRun(check, subject, sandbox, seed, limits).runUntilFailure();
        } catch (HostGone reportedByRun) {
            return Optional.empty();
        }
    }

    /** Runs one check, without shrinking. A run that is cut off, or whose process dies, is reported as endless. */
    CheckAnswer run(LinkedSubject subject, CheckInfo check, long seed, CallLimits limits) {
        try {
            CheckAnswer answer = new TestClassRun(check, subject, sandbox, seed, limits).answer(NO_SHRINKING);
            boolean lost = answer.ending().kind().isCutOff() && answer.ending().kind() != Kind.ENDLESS;
            return lost ? CheckAnswer.of(Kind.ENDLESS, answer.ending().message()) : answer;
        } catch (HostGone gone) {
            return CheckAnswer.of(Kind.ENDLESS, gone.getMessage());
        }
    }
}
