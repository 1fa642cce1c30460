package gossipkit.grading.core.explanation;

import gossipkit.grading.core.engine.Binding;
import gossipkit.grading.core.engine.Diagnosis;
import gossipkit.grading.core.engine.GuardedObject;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.SamplePlayer;
import gossipkit.grading.core.engine.TimedOut;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.Coverage;
import java.lang.reflect.InvocationHandler;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Repeats runs on a copy of a subject with coverage probes, so that {@link SuspectSearch} knows what each reaches. */
final class CoverageRuns {

    private final LoadedSubject copy;
    private final SamplePlayer player;

    /** The copy has hung or ended its process, so nothing more is to be learnt from it. */
    static final class CopyLostException extends Exception {

        private static final long serialVersionUID = 1L;
    }

    CoverageRuns(LoadedSubject copy, long seed, KillSwitch killSwitch) {
        this.copy = copy;
        this.player = new SamplePlayer(copy.wrapped((instances, part) -> withCoverage(instances)), seed, killSwitch);
    }

    /** The probes (marks in the bytecode) that the run reaches; empty if its outcome is not {@code expected}. */
    Optional<BitSet> of(CheckInfo check, List<Object> arguments, Outcome expected) throws CopyLostException {
        Instances instances = check.item().bonus() ? copy.bonus().usable().orElseThrow() : copy.instances();
        Binding.bind(player.subject(), player.seed());
        // In this process, a run that hung may have left probes marked as reached.
        Coverage.take();
        Optional<Diagnosis> diagnosis = player.play(check, arguments, /* recorder= */ null);
        if (diagnosis.filter(Diagnosis::isLoss).isPresent()) {
            throw abandon();
        }
        copy.endRun();
        try {
            BitSet probes = player.killSwitch().call(instances::takeCoverage);
            Outcome outcome = diagnosis.map(Diagnosis::outcome).orElse(Outcome.PASSED);
            return outcome == expected ? Optional.of(probes) : Optional.empty();
        } catch (TimedOut e) {
            throw abandon();
        }
    }

    private CopyLostException abandon() {
        copy.abandonRun();
        return new CopyLostException();
    }

    /** Records coverage only during calls. Turns off the sandbox's prefetched calls, which a local run lacks. */
    private static Instances withCoverage(Instances instances) {
        return arguments -> {
            InvocationHandler object =
                    withCoverageOn(() -> instances.callByCall().make(arguments));
            return (proxy, method, values) -> withCoverageOn(() -> object.invoke(proxy, method, values));
        };
    }

    private static <T> T withCoverageOn(GuardedObject.Call<T> call) throws Throwable {
        Coverage.beginCall();
        try {
            return call.make();
        } finally {
            Coverage.endCall();
        }
    }
}
