package gossipkit.grading.core.analysis;

import gossipkit.grading.core.engine.RecordedMember;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.CallName;
import gossipkit.grading.remote.host.HeldObjectCounter;
import gossipkit.grading.remote.host.Steps;
import java.lang.reflect.InvocationHandler;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares a mutant with its original during mutation analysis: each call goes to both, until their answers differ. The
 * checks get only the mutant's answers.
 */
final class ShadowedMutant {

    private final LoadedSubject subject;
    private Consumer<Difference> listener; // Null while calls are not compared.
    private boolean halted;
    private long callsOfRun;
    private long callsInAll;

    /**
     * The first call of a run that the mutant and its original answer differently.
     *
     * @param number the call's position in the run, from 1
     */
    record Difference(long number, String member, String call, CallOutcome original, CallOutcome mutant) {}

    ShadowedMutant(LoadedSubject mutant, LoadedSubject original) {
        this.subject = mutant.wrapped((mutants, part) -> pairedInstances(mutants, original.instancesOf(part)));
    }

    /** The wrapped mutant, which the checks must call. */
    LoadedSubject subject() {
        return subject;
    }

    /** Starts a run. The listener is told of the first difference, before the check gets the differing answer. */
    void compare(Consumer<Difference> newListener) {
        listener = newListener;
        halted = false;
        callsOfRun = 0;
    }

    void stopComparing() {
        listener = null;
    }

    /** Ends the run: until the next one begins, each further call throws. */
    void halt() {
        halted = true;
    }

    /** Counts calls that were compared by replaying a {@link Tape}. */
    void addReplayed(long calls) {
        callsInAll += listener == null ? 0 : calls;
    }

    /** The number of calls that were compared, in all runs. */
    long calls() {
        return callsInAll;
    }

    private Instances pairedInstances(Instances mutants, Instances originals) {
        return arguments -> {
            Object[] shared =
                    Stream.of(arguments).map(RecordedMember::repeatable).toArray();
            if (listener == null) {
                return mutants.make(shared);
            }
            InvocationHandler original = originals.make(shared);
            Steps.begin();
            return comparingHandler(CallName.nameOf(arguments), mutants.make(shared), original);
        };
    }

    private InvocationHandler comparingHandler(String name, InvocationHandler mutant, InvocationHandler original) {
        return (proxy, method, arguments) -> {
            if (halted) {
                throw new AssertionError("the run is over");
            }
            if (listener == null || HeldObjectCounter.isAskedBy(method)) {
                return mutant.invoke(proxy, method, arguments);
            }
            CallOutcome expected = CallOutcome.of(() -> original.invoke(proxy, method, arguments));
            // The steps of the original must not count against the mutant's limits.
            Steps.begin();
            CallOutcome found = CallOutcome.of(() -> mutant.invoke(proxy, method, arguments));
            callsOfRun++;
            callsInAll++;
            if (!expected.isSameAs(found)) {
                listener.accept(new Difference(callsOfRun, name, CallName.of(method, arguments), expected, found));
                stopComparing();
            }
            return found.returnOrThrow();
        };
    }
}
