package gossipkit.tests.swim.model;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Part of the SWIM model: applies claims to the expected view (rules M1 to M6, S1 to S6). It also updates the news
 * queue, the probe order and the suspicions, and judges the MembershipChanges that the member reports.
 */
final class ClaimMerger {

    /** Claims with a higher incarnation are ignored (M5). */
    static final long INCARNATION_MAX = Long.MAX_VALUE / 2;

    private final ModelledView view;
    private final NewsQueue queue;
    private final ProbeOrder order;
    private final SuspicionTimers suspicions;
    private final List<MembershipChange> unreported = new ArrayList<>();

    ClaimMerger(ModelledView view, NewsQueue queue, ProbeOrder order, SuspicionTimers suspicions) {
        this.view = view;
        this.queue = queue;
        this.order = order;
        this.suspicions = suspicions;
    }

    /** Merges the claims of one message, and returns whether the member has to refute one of them. */
    boolean merge(List<MemberUpdate> claims, Instant now) {
        long highest = -1;
        for (MemberUpdate claim : claims) {
            if (mustBeRefuted(claim)) {
                highest = Math.max(highest, claim.incarnation());
            } else if (claim.incarnation() <= INCARNATION_MAX && !view.isSelf(claim.id()) && !view.hasLeft()) {
                merge(claim, now);
            }
        }
        if (highest >= 0) {
            renew(view.self().state(), highest + 1, view.self().metadata(), now);
        }
        return highest >= 0;
    }

    private boolean mustBeRefuted(MemberUpdate claim) {
        MemberUpdate own = view.ownClaim();
        if (!view.isSelf(claim.id()) || claim.incarnation() > INCARNATION_MAX) {
            return false;
        }
        return view.hasLeft() ? claim.supersedes(own) : claim.incarnation() >= own.incarnation() && !claim.equals(own);
    }

    private void merge(MemberUpdate claim, Instant now) {
        if (view.claim(claim.id()).map(claim::supersedes).orElse(true)) {
            adopt(claim, now);
        } else {
            view.recordLoss(claim);
            queue.recordLosingClaim(claim.id());
            suspicions.recordLosingClaim(claim, now);
        }
    }

    /** Stores a claim about another member that has won a merge, or that a tick or timer has made. */
    void adopt(MemberUpdate claim, Instant now) {
        Optional<MemberState> before = view.get(claim.id()).map(Member::state);
        view.put(claim, now);
        if (view.isDeadStranger(claim.id())) {
            return;
        }
        queue.add(claim);
        order.update(claim.id(), Active.is(claim.state()));
        suspicions.update(claim, now);
        if (!before.equals(Optional.of(claim.state()))) {
            unreported.add(new MembershipChange(claim.id(), before, claim.state()));
        }
    }

    /** The member has a new claim about itself. */
    void renew(MemberState state, long incarnation, Map<String, String> metadata, Instant now) {
        MemberUpdate claim = new MemberUpdate(
                view.self().id(), state, incarnation, view.self().address(), metadata);
        view.put(claim, now);
        queue.add(claim);
    }

    /** M6: forgets the members that have been DEAD or LEFT for longer than the retention. Returns their claims. */
    List<MemberUpdate> forget(Duration retention, Call tick) {
        List<MemberUpdate> forgotten = view.all().stream()
                .filter(member -> !ModelledView.isActive(member) && tick.isMoreThan(retention, member.lastUpdate()))
                .map(Member::toUpdate)
                .toList();
        for (MemberUpdate claim : forgotten) {
            view.forget(claim.id());
            queue.drop(claim.id());
        }
        return forgotten;
    }

    /** M4: the call must return exactly the MembershipChanges that {@link #adopt} has collected, in any order. */
    void judgeReports(Actions actions, Referee referee) {
        List<MembershipChange> reported = actions.changes();
        if (!reported.equals(unreported)) {
            List<MembershipChange> missing = new ArrayList<>(unreported);
            List<MembershipChange> surplus = new ArrayList<>(reported);
            reported.forEach(missing::remove);
            unreported.forEach(surplus::remove);
            if (!missing.isEmpty()) {
                judgeMissing(missing.get(0), surplus, reported, referee);
            } else if (!surplus.isEmpty()) {
                judgeSurplus(surplus.get(0), referee);
            }
        }
        unreported.clear();
    }

    private static void judgeMissing(
            MembershipChange missing,
            List<MembershipChange> surplus,
            List<MembershipChange> reported,
            Referee referee) {
        Optional<MembershipChange> instead = surplus.stream()
                .filter(change -> change.member().equals(missing.member()))
                .findFirst();
        if (instead.isPresent()) {
            Clause.M4_REPORT_FIELDS.note(referee, Wording.of(missing), Wording.of(instead.get()));
        } else {
            boolean again = reported.contains(missing);
            Clause.M4_CHANGE_IS_REPORTED.note(
                    referee,
                    Wording.of(missing) + (again ? " once more" : ""),
                    reported.isEmpty() ? "no MembershipChange" : "only " + Wording.ofAll(reported));
        }
    }

    private void judgeSurplus(MembershipChange surplus, Referee referee) {
        MemberId id = surplus.member();
        String none = "no MembershipChange of " + id;
        if (unreported.contains(surplus)) {
            Clause.M4_REPORTED_ONCE.note(
                    referee, "one MembershipChange for each change of " + id, "once too often: " + Wording.of(surplus));
        } else if (surplus.oldState().isEmpty() && !Active.is(surplus.newState())) {
            Clause.M4_DEAD_STRANGER_IS_NOT_REPORTED.note(
                    referee, none + " from unknown to " + surplus.newState(), Wording.of(surplus));
        } else {
            String why = view.isSelf(id)
                    ? ", which is the member itself"
                    : " to " + surplus.newState() + ", since this call makes no such change";
            Clause.M4_NO_OTHER_REPORT.note(referee, none + why, Wording.of(surplus));
        }
    }
}
