package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.tests.Minimiser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The arguments of one run of a check. With the seed, they are enough to repeat it.
 *
 * @param calls how many calls of the subject the run made
 */
public record Sample(CheckInfo check, List<Object> arguments, long calls) {

    /** Measured on the mutants: more calls than this find no more suspicious lines. */
    private static final int CHOSEN_CALLS_MAX = 2_000;

    private static final int CALLS_OF_RUN_MAX = 100;

    /**
     * Chooses short runs of visible checks to repeat: the first runs of each check, with an equal share of calls.
     *
     * @param bonus true for the runs of the bonus, false for those of the other tasks
     */
    public static List<Sample> fairShare(List<Sample> samples, boolean bonus) {
        record Queued(Sample sample, long callsOfCheck) {}
        Map<String, Long> callsSoFar = new HashMap<>();
        List<Queued> queue = new ArrayList<>();
        for (Sample sample : samples) {
            if (sample.isCandidate() && sample.check.item().bonus() == bonus) {
                queue.add(new Queued(sample, callsSoFar.merge(sample.check.id(), sample.calls, Long::sum)));
            }
        }
        queue.sort(Comparator.comparingLong(Queued::callsOfCheck));
        List<Sample> chosen = new ArrayList<>();
        long calls = 0;
        for (Queued next : queue) {
            calls += next.sample.calls;
            if (calls <= CHOSEN_CALLS_MAX) {
                chosen.add(next.sample);
            }
        }
        return chosen;
    }

    public boolean playsHistory() {
        return arguments.stream().anyMatch(Minimiser::isHistory);
    }

    private boolean isCandidate() {
        return !check.hidden() && !check.isGuarantee() && calls > 0 && calls <= CALLS_OF_RUN_MAX;
    }
}
