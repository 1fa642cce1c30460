package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.Coverage;
import java.lang.reflect.InvocationHandler;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Repeats runs on a copy of a subject that has probes, and tells which of them each run reaches. */
final class CoverageRuns {

    private final LoadedSubject copy;
    private final LoadedSubject recorded;
    private final long seed;
    private final KillSwitch killSwitch;

    /** The copy has hung or ended its process, so nothing more is to be learnt from it. */
    static final class CopyLostException extends Exception {

        private static final long serialVersionUID = 1L;
    }

    CoverageRuns(LoadedSubject copy, long seed, KillSwitch killSwitch) {
        this.copy = copy;
        this.seed = seed;
        this.killSwitch = killSwitch;
        this.recorded = copy.wrapped((instances, part) -> recorded(instances));
    }

    /** The probes that the run reaches; empty if it has another outcome this time. */
    Optional<BitSet> of(CheckInfo check, List<Object> arguments, Outcome expected) throws CopyLostException {
        Instances instances = check.item().bonus() ? copy.bonus().usable().orElseThrow() : copy.instances();
        Binding.bind(recorded, seed);
        try {
            // In this process, a run that hung may have left probes marked as reached.
            Coverage.take();
            Optional<Diagnosis> diagnosis = check.isPlain()
                    ? new PlainRun(check, 0, null).on(recorded, seed, killSwitch)
                    : killSwitch.call(() -> Replay.invoke(check, arguments));
            return killSwitch
                    .call(() -> ended(diagnosis, instances))
                    .map(ran -> Optional.of(ran.probes()).filter(probes -> ran.outcome() == expected))
                    .orElseThrow(CopyLostException::new);
        } catch (TimedOut e) {
            copy.abandonRun();
            throw new CopyLostException();
        }
    }

    private record Ran(Outcome outcome, BitSet probes) {}

    private Optional<Ran> ended(Optional<Diagnosis> diagnosis, Instances instances) {
        copy.endRun();
        return diagnosis.filter(Diagnosis::isLoss).isPresent()
                ? Optional.empty()
                : Optional.of(
                        new Ran(diagnosis.map(Diagnosis::outcome).orElse(Outcome.PASSED), instances.takeCoverage()));
    }

    /** Call by call, since a host would else make calls that the class does not get at home. */
    private static Instances recorded(Instances instances) {
        return arguments -> {
            InvocationHandler object = during(() -> instances.callByCall().make(arguments));
            return (proxy, method, values) -> during(() -> object.invoke(proxy, method, values));
        };
    }

    private static <T> T during(GuardedObject.Call<T> call) throws Throwable {
        Coverage.beginCall();
        try {
            return call.make();
        } finally {
            Coverage.endCall();
        }
    }
}
