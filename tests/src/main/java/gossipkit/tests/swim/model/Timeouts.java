package gossipkit.tests.swim.model;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a tick or a timer changes in the view: it may suspect (P5), declare dead (T3) and, if it is a tick, forget (M6). */
final class Timeouts {

    private final GossipConfig config;
    private final View view;
    private final Beliefs beliefs;
    private final Probes probes;
    private final SuspicionTimers suspicions;
    private final Findings findings;

    Timeouts(
            GossipConfig config,
            View view,
            Beliefs beliefs,
            Probes probes,
            SuspicionTimers suspicions,
            Findings findings) {
        this.config = config;
        this.view = view;
        this.beliefs = beliefs;
        this.probes = probes;
        this.suspicions = suspicions;
        this.findings = findings;
    }

    /** M6: forgets what a tick has to forget. Returns the claims that are gone. */
    List<MemberUpdate> forget(Call call) {
        List<MemberUpdate> forgotten = view.all().stream()
                .filter(member ->
                        !View.isActive(member) && call.isMoreThan(config.deadRetention(), member.lastUpdate()))
                .map(Member::toUpdate)
                .toList();
        forgotten.forEach(claim -> beliefs.forget(claim.id()));
        return forgotten;
    }

    /**
     * Takes over the suspicions and deaths that the call has made, and reports those that it may not make now.
     *
     * @param staleTimer whether it is a timer that the member does not wait for
     * @return the claims that they replace
     */
    List<MemberUpdate> follow(Call call, boolean staleTimer) {
        List<Difference> differences = new ArrayList<>(Difference.between(view, call.view()));
        // Deaths first, so that each suspicion sees the same n.
        differences.sort(Comparator.comparing(difference -> !difference.isFound(MemberState.DEAD)));
        List<MemberUpdate> replaced = new ArrayList<>();
        int sizeBefore = view.clusterSize();
        for (Difference difference : differences) {
            Optional<Clause> broken = brokenBy(difference, call).map(clause -> staleTimer ? Clause.T5 : clause);
            if (broken.isPresent() && !isOwnStep(difference)) {
                difference.blame(broken.get(), view, findings);
                return replaced;
            }
            broken.ifPresent(clause -> difference.report(clause, findings));
            MemberUpdate old = difference.expected().orElseThrow().toUpdate();
            MemberState state = difference.found().orElseThrow().state();
            beliefs.adopt(
                    new MemberUpdate(old.id(), state, old.incarnation(), old.address(), old.metadata()), call.now());
            replaced.add(old);
        }
        if (!differences.isEmpty()) {
            Difference.between(view, call.view()).forEach(difference -> difference.blame(Clause.M2, view, findings));
        }
        suspicions.judgeTimers(call, sizeBefore - view.clusterSize(), findings);
        return replaced;
    }

    private boolean isOwnStep(Difference difference) {
        return !view.isSelf(difference.id())
                && (difference.isStep(MemberState.ALIVE, MemberState.SUSPECT)
                        || difference.isStep(MemberState.SUSPECT, MemberState.DEAD));
    }

    private Optional<Clause> brokenBy(Difference difference, Call call) {
        if (view.isSelf(difference.id())) {
            return Optional.of(difference.isFound(MemberState.ALIVE) ? Clause.S5 : Clause.S6);
        } else if (difference.isStep(MemberState.ALIVE, MemberState.SUSPECT)) {
            return probes.suspected(difference.id(), call);
        } else if (difference.isStep(MemberState.SUSPECT, MemberState.DEAD)) {
            return suspicions.allowsDeath(difference.id(), call) ? Optional.empty() : Optional.of(Clause.T3);
        } else if (difference.expected().isEmpty() || difference.found().isEmpty()) {
            return Optional.of(Clause.M6);
        }
        return Optional.of(ruleAgainst(difference));
    }

    private Clause ruleAgainst(Difference difference) {
        if (difference.isInContentOnly()) {
            return Clause.M2;
        } else if (!difference.isFound(MemberState.DEAD)) {
            return Clause.P5;
        }
        return difference.isExpected(MemberState.ALIVE) && probes.isProbing(difference.id()) ? Clause.T1 : Clause.T3;
    }
}
