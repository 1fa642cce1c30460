package gossipkit.tests.swim.model;

import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.model.Clause.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Part of the SWIM model: judges the suspicions (rule P5) and deaths (T3) that a tick or a timer causes. */
final class TimeoutJudge {

    private static final Reason STALE = Clause.T5.since("the member does not wait for a timer of this name");
    private final ModelledView view;
    private final ClaimMerger merger;
    private final TimeoutBlame blame;
    private final SuspicionTimers suspicions;
    private final Referee referee;

    TimeoutJudge(
            ModelledView view, ClaimMerger merger, TimeoutBlame blame, SuspicionTimers suspicions, Referee referee) {
        this.view = view;
        this.merger = merger;
        this.blame = blame;
        this.suspicions = suspicions;
        this.referee = referee;
    }

    /**
     * Copies the call's suspicions and deaths (its steps) into the model, and reports those that are not allowed now.
     *
     * @param staleTimer whether it is a timer that the member does not wait for
     * @param relayed the targets of relayed Pings that buggy code might take for its own failed probes
     * @return the old claims that the steps replace
     */
    List<MemberUpdate> follow(Call call, boolean staleTimer, Set<MemberId> relayed) {
        List<Difference> differences = Difference.between(view, call.view());
        List<Difference> steps = new ArrayList<>(differences);
        steps.removeIf(difference -> !isSuspicionOrDeath(difference));
        // Deaths first, so that each suspicion sees the same cluster size, on which its length depends.
        steps.sort(Comparator.comparing(step -> !step.isFound(MemberState.DEAD)));
        List<MemberUpdate> replaced = new ArrayList<>();
        int sizeBefore = view.clusterSize();
        for (Difference step : steps) {
            blame.ofStep(step, call, relayed)
                    .ifPresent(reason -> step.report(staleTimer ? STALE : reason, view, referee));
            replaced.add(adopt(step, step.found().orElseThrow().state(), call));
        }
        for (Difference wrong : differences) {
            // A wrong change may stand in place of a step that is due. Then that step is what the report expects.
            if (!staleTimer && !isSuspicionOrDeath(wrong) && !wrong.isInContentOnly()) {
                blame.dueState(wrong, call).ifPresent(state -> replaced.add(adopt(wrong, state, call)));
            }
        }
        if (!differences.isEmpty()) {
            Difference.between(view, call.view())
                    .forEach(difference ->
                            difference.blame(staleTimer ? STALE : blame.ofOther(difference, call), view, referee));
        }
        suspicions.judgeTimers(call, sizeBefore - view.clusterSize());
        return replaced;
    }

    /** Moves a member of the model to that state, and returns the claim that this replaces. */
    private MemberUpdate adopt(Difference difference, MemberState state, Call call) {
        MemberUpdate old = difference.expected().orElseThrow().toUpdate();
        merger.adopt(new MemberUpdate(old.id(), state, old.incarnation(), old.address(), old.metadata()), call.now());
        return old;
    }

    private boolean isSuspicionOrDeath(Difference difference) {
        return !view.isSelf(difference.id())
                && (difference.isStep(MemberState.ALIVE, MemberState.SUSPECT)
                        || difference.isStep(MemberState.SUSPECT, MemberState.DEAD));
    }
}
