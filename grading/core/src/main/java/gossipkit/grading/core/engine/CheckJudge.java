package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/** Turns the run of a check into its result, and tells a failure of the subject from a fault of the check. */
record CheckJudge(CheckCatalogue catalogue, SuiteSettings settings, Replay replay) {

    /** The result of a property that jqwik has run. */
    CheckResult result(LoadedSubject subject, long seed, CheckInfo check, CheckRun run, boolean successful) {
        if (run.held() && successful) {
            return CheckResult.passed(check);
        }
        if (run.timeOut().isPresent()) {
            CheckResult result = Diagnosis.hung(run.timeOut().get()).resultOf(check);
            return settings.explain() ? result.withToken(Replay.token(check, seed, run.sample())) : result;
        }
        if (run.failure().isPresent()) {
            return failed(subject, check, run.failure().get(), Replay.token(check, seed, run.sample()))
                    .withSample(run.sample());
        }
        if (run.brokenBy().isPresent() && !isDropped(check)) {
            Throwable thrown = run.brokenBy().get();
            return reportBrokenCheck(check, "could not be tried: " + thrown.getMessage(), thrown);
        }
        String why = subject.budget().hangs().whyGivenUp().orElse("the check was skipped or gave up");
        return CheckResult.of(check, Outcome.NOT_RUN, Failure.of(why));
    }

    /** The result of a failure. For a report, the run is replayed, which records its calls. */
    CheckResult failed(LoadedSubject subject, CheckInfo check, Diagnosis first, Token token) {
        Throwable fault = first.fault().orElse(null);
        if (fault instanceof GraderFault known) {
            throw known;
        }
        // A course may have dropped a check because it crashes.
        if (fault != null && !isDropped(check)) {
            return reportBrokenCheck(check, "crashed: " + fault + placeIn(check, fault), fault);
        }
        CheckResult asFirstSeen = first.resultOf(check);
        if (!settings.explain() || first.outcome() == Outcome.NOT_RUN) {
            return asFirstSeen;
        }
        if (first.kind().startsWith(TestFailure.TEST_THREW) && !isDropped(check)) {
            requireReferencePasses(check, token.seed(), subject);
        }
        // The subject's process or thread was lost, and a replay would lose another.
        if (first.isLoss()) {
            return asFirstSeen.withToken(token);
        }
        // An ordinary test replays all its inputs, so the call count of the last one cannot locate the endless call.
        CheckResult replayed = first.isEndless() && !check.isPlain()
                ? GuardedObject.repeatEndless(first.failure(), () -> replay.again(subject, token))
                : replay.again(subject, token);
        // The replay may find the task's budget spent, which must cost no further points.
        if (replayed.outcome() == Outcome.NOT_RUN
                || replayed.outcome() == Outcome.TIMED_OUT && first.outcome() != Outcome.TIMED_OUT) {
            return asFirstSeen.withToken(token);
        }
        if (replayed.outcome() == Outcome.PASSED) {
            String note = "This did not happen again when the run was repeated: does your class depend on"
                    + " anything but its constructor arguments and its calls?";
            return first.withNote(note).resultOf(check).withToken(token);
        }
        return replayed.after(first.failure().calls());
    }

    /**
     * An exception in a check counts against the subject only if the reference passes the check. A handout has no
     * reference, so it skips this comparison.
     *
     * @throws GraderFault if the reference does not pass the check
     */
    private void requireReferencePasses(CheckInfo check, long seed, LoadedSubject subject) {
        Subjects subjects = new Subjects();
        Subject reference = subjects.reference(check.lab());
        if (subject.name().equals(reference.argument())
                || !Files.isDirectory(subjects.kit().solution(check.lab()))) {
            return;
        }
        try (LoadedSubject loaded = Ungradable.orFault(() -> subjects.load(reference.sources()))) {
            CheckResult result = new Suite(catalogue, SuiteSettings.forReference())
                    .run(loaded, seed, List.of(check), Progress.NONE)
                    .checks()
                    .get(0);
            result.failure().ifPresent(failure -> {
                throw new GraderFault(
                        "the check " + check.id() + " crashed, and fails on the reference too: " + failure.found());
            });
        }
    }

    private static String placeIn(CheckInfo check, Throwable fault) {
        return Stream.of(fault.getStackTrace())
                .filter(frame -> frame.getClassName().equals(check.type().getName()))
                .findFirst()
                .map(frame -> " (at " + Thrown.place(frame) + ")")
                .orElse("");
    }

    /** Throws a {@link GraderFault}. If the checks themselves are under test, their own crash is a failure instead. */
    private CheckResult reportBrokenCheck(CheckInfo check, String how, Throwable cause) {
        if (!settings.testsChecks() || cause instanceof GraderFault) {
            throw new GraderFault("the check " + check.id() + " " + how, cause);
        }
        return CheckResult.of(check, Outcome.FAILED, Failure.of(TestFailure.text("the check " + how, "")));
    }

    static boolean isDropped(CheckInfo check) {
        return check.lab().terms().dropsCheck(check.id());
    }
}
