package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Changes the view of the others: merges claims, runs suspicions and forgets the dead (M1 to M6, T1 to T4). */
final class Membership {

    private final Context context;
    private final View view;
    private final NewsQueue news;
    private final ProbeOrder order;
    private final Deadlines deadlines;
    private final Map<MemberId, Deadline> suspicions = new LinkedHashMap<>();

    Membership(Context context, NewsQueue news, ProbeOrder order, Deadlines deadlines) {
        this.context = context;
        this.view = context.view();
        this.news = news;
        this.order = order;
        this.deadlines = deadlines;
    }

    void merge(MemberUpdate claim) {
        Optional<Member> old = view.find(claim.id());
        if (old.isPresent() && !claim.supersedes(old.get().toUpdate())) {
            return;
        }
        Member member = view.put(claim);
        if (view.isWithheld(claim.id())) {
            return;
        }
        news.add(claim);
        if (old.isEmpty() || old.get().state() != claim.state()) {
            context.outbox().report(claim.id(), old.map(Member::state), claim.state());
        }
        if (!View.isActive(member)) {
            order.remove(claim.id());
            news.clusterShrank();
        } else if (old.filter(View::isActive).isEmpty()) {
            order.add(claim.id());
        }
        renewSuspicion(member);
    }

    void suspect(Member probed) {
        advance(probed, MemberState.ALIVE, MemberState.SUSPECT);
    }

    void forgetExpired() {
        for (Member member : view.others(other -> !View.isActive(other))) {
            if (context.time().hasPassed(member.lastUpdate(), context.config().deadRetention())) {
                view.forgetInactive(member.id());
                news.remove(member.id());
            }
        }
    }

    private void renewSuspicion(Member member) {
        Deadline old = suspicions.remove(member.id());
        if (old != null && Choice.OLD_SUSPICION_TIMER.is("ignored")) {
            deadlines.remove(old);
        }
        if (member.state() == MemberState.SUSPECT
                && Task.SUSPICION_TIMEOUT.isWritten()
                && view.continues(Choice.SUSPICIONS_AFTER_LEAVE)) {
            GossipConfig config = context.config();
            Duration delay = config.probeTimeout().multipliedBy((long) config.suspicionMultiplier() * view.logSize());
            Deadline end = new Deadline(member.lastUpdate(), delay, false, () -> declareDead(member));
            suspicions.put(member.id(), deadlines.add(end));
        }
    }

    private void declareDead(Member suspect) {
        if (Task.DEAD_TRANSITION.isWritten() && view.continues(Choice.SUSPICIONS_AFTER_LEAVE)) {
            advance(suspect, MemberState.SUSPECT, MemberState.DEAD);
        }
    }

    private void advance(Member earlier, MemberState from, MemberState to) {
        view.atSameIncarnation(earlier)
                .filter(member -> member.state() == from)
                .map(member ->
                        new MemberUpdate(member.id(), to, member.incarnation(), member.address(), member.metadata()))
                .ifPresent(this::merge);
    }
}
