package gossipkit.tests.swim.model;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.model.Clause.Reason;
import java.util.Optional;
import java.util.Set;

/** Part of the SWIM model: chooses the clause to blame when a tick or a timer has changed the view wrongly. */
record TimeoutBlame(GossipConfig config, ModelledView view, ProbeJudge probes, SuspicionTimers suspicions) {

    /**
     * Returns the clause, if any, that a step (a change from ALIVE to SUSPECT, or from SUSPECT to DEAD) breaks.
     * {@code relayed} has the targets of relayed Pings that buggy code might take for its own failed probes.
     */
    Optional<Reason> ofStep(Difference step, Call call, Set<MemberId> relayed) {
        MemberId id = step.id();
        if (step.isFound(MemberState.SUSPECT)) {
            return probes.suspected(id, call)
                    .map(reason -> relayed.contains(id)
                            ? Clause.P7_RELAY_DOES_NOT_PROBE.since(
                                    "a Ping that the member has only relayed is no reason to suspect")
                            : reason);
        }
        return suspicions.died(id, call);
    }

    /** The state that a failed probe or the end of a suspicion gives that member now, if one does. */
    Optional<MemberState> dueState(Difference difference, Call call) {
        if (difference.isExpected(MemberState.SUSPECT) && suspicions.hasRunOut(difference.id(), call)) {
            return Optional.of(MemberState.DEAD);
        }
        return Optional.of(MemberState.SUSPECT)
                .filter(due -> difference.isExpected(MemberState.ALIVE) && probes.hasFailed(difference.id(), call));
    }

    /** Returns the clause for a change that no tick or timer may ever make. */
    Reason ofOther(Difference difference, Call call) {
        if (view.isSelf(difference.id())) {
            return difference.isFound(MemberState.ALIVE)
                    ? Clause.S5_NO_OTHER_CHANGE.since("a tick or a timer does not change the own claim")
                    : Clause.S6.since("it is the member itself, and has not left");
        } else if (difference.expected().isEmpty()) {
            Member kept = difference.found().orElseThrow();
            return ModelledView.isActive(kept)
                    ? Clause.M6_QUEUE_FORGETS_TOO.since("it is unknown or forgotten, and no claim about it has come")
                    : Clause.M6_FORGOTTEN_AFTER_RETENTION.since(retention(kept));
        } else if (difference.found().isEmpty()) {
            Member gone = difference.expected().orElseThrow();
            return ModelledView.isActive(gone)
                    ? Clause.M6_ONLY_DEAD_OR_LEFT.since("it is neither DEAD nor LEFT")
                    : Clause.M6_NOT_TOO_EARLY.since(retention(gone));
        } else if (difference.isInContentOnly()) {
            return difference.isInTimeOnly()
                    ? Clause.M2_LAST_UPDATE.since("the claim about it last changed then")
                    : Clause.M2_CONTENT_STAYS.since("a tick or a timer changes only the state");
        } else if (difference.isExpected(MemberState.DEAD)
                && hasJustChanged(difference, call)
                && !difference.isFound(MemberState.SUSPECT)) {
            return Clause.T3_ONLY_STATE_CHANGES.since("the end of a suspicion makes it DEAD, at the same incarnation");
        }
        return difference.isFound(MemberState.DEAD) ? ofDeath(difference, call) : ofSuspicion(difference);
    }

    private static boolean hasJustChanged(Difference difference, Call call) {
        return difference.expected().orElseThrow().lastUpdate().equals(call.now());
    }

    private String retention(Member gone) {
        return "it became " + gone.state() + " at " + ViewText.time(gone.lastUpdate()) + ", and deadRetention is "
                + Wording.ofAny(config.deadRetention());
    }

    private Reason ofDeath(Difference difference, Call call) {
        Optional<MemberUpdate> old = suspicions.outdatedNow(difference.id(), call);
        if (old.isPresent()) {
            return Clause.T3_TIMER_OF_ONE_SUSPICION.since(
                    "the suspicion " + Wording.of(old.get()) + ", whose timer is due now, is over");
        } else if (ModelledView.isActive(difference.expected().orElseThrow()) && probes.isProbing(difference.id())) {
            return Clause.T1.since("a failed probe can only make it SUSPECT, never DEAD");
        }
        return Clause.T3_ONLY_STATE_CHANGES.since("only a SUSPECT member becomes DEAD, and at the same incarnation");
    }

    private Reason ofSuspicion(Difference difference) {
        return probes.changedSincePing(difference.id())
                .filter(changed -> difference.isFound(MemberState.SUSPECT))
                .orElse(Clause.P5_ONLY_STATE_CHANGES.since(
                        "a failed probe only makes an ALIVE member SUSPECT, at the same incarnation"));
    }
}
