package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.Optional;

/**
 * Finds results that depend on an iteration order or a hash code that the JVM chooses. After the checks, it repeats a
 * sample of their calls with {@link HashOrderReplay}. A difference fails the check that lab.yaml names under {@code
 * determinism}.
 */
public final class DeterminismRun {

    private final LoadedSubject subject;
    private final KillSwitch killSwitch;
    private final Optional<Part> part;

    /** The new object does nothing unless the determinism check is among {@code checks}. */
    public DeterminismRun(LoadedSubject subject, List<CheckInfo> checks, KillSwitch killSwitch) {
        this.subject = subject;
        this.killSwitch = killSwitch;
        this.part = subject.lab().parts().stream()
                .filter(one -> checks.stream().anyMatch(check -> isNamed(check, one)))
                .filter(one -> subject.instancesOf(one).inOtherOrder().isPresent())
                .findFirst();
    }

    public CallSample newSample() {
        return new CallSample(part.isPresent());
    }

    /** Returns the results, with the determinism check marked as failed if a difference is found. */
    public List<CheckResult> judge(List<CheckResult> results, CallSample sample) {
        return results.stream().map(result -> judge(result, sample)).toList();
    }

    private CheckResult judge(CheckResult result, CallSample sample) {
        return part.filter(one -> result.passed() && isNamed(result.check(), one))
                .flatMap(one -> firstDifference(one, sample))
                .map(failure -> CheckResult.of(result.check(), Outcome.FAILED, failure))
                .orElse(result);
    }

    /** Whether {@code lab.yaml} names the check under {@code determinism}, for the lab or for its bonus. */
    public static boolean isNamed(CheckInfo check) {
        return check.lab().parts().stream().anyMatch(part -> isNamed(check, part));
    }

    public static boolean isNamed(CheckInfo check, Part part) {
        return part.determinism()
                .filter(named -> named.check().equals(check.id()))
                .isPresent();
    }

    private Optional<Failure> firstDifference(Part one, CallSample sample) {
        Instances instances = subject.instancesOf(one);
        if (!instances.observations().usedOrder()) {
            return Optional.empty();
        }
        String rule = one.determinism().orElseThrow().rule();
        // Suppresses the repeated calls' duplicate output.
        PrintedOutput discardedOutput = new PrintedOutput();
        try (discardedOutput) {
            for (RecordedMember member : sample.members()) {
                Optional<Failure> difference =
                        killSwitch.call(() -> new HashOrderReplay(instances, member).difference(rule));
                subject.endRun();
                if (difference.isPresent()) {
                    return difference;
                }
            }
            return Optional.empty();
        } catch (TimedOut e) {
            subject.abandonRun();
            return Optional.of(Failure.of("when calls were repeated with another order of sets, " + e.getMessage()));
        }
    }
}
