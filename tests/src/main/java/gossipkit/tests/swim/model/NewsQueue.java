package gossipkit.tests.swim.model;

import static gossipkit.tests.swim.harness.Actions.isWholeView;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.model.Clause.Reason;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Part of the SWIM model: checks that each queued update is sent often enough, and then retired: removed from the
 * queue (rule G2). Whether Syncs count is unspecified, so each update has two counts. It must be retired when
 * {@code sends} reaches the limit, and may be retired when {@code sendsWithSyncs} does.
 */
final class NewsQueue {

    /** A tick that has sent fewer messages than those that were due, or only a Ping without updates. */
    private record ShortTick(int due, Call call) {}

    private static final class Entry {
        private final MemberUpdate claim;
        private final int fullCallsBefore;
        private int sends;
        private int sendsWithSyncs;
        private boolean mayBeRetired;

        /** How often the claims that this one has replaced in the queue were sent. */
        private int olderSends;

        /** Whether a member that does not restart the count may have retired it. */
        private boolean retirableWithOlder;

        /** Whether it was sent where no rule required it, which shows that it was in the member's queue. */
        private boolean sentByChoice;

        private Optional<ShortTick> passedOver = Optional.empty();

        Entry(MemberUpdate claim, int fullCallsBefore) {
            this.claim = claim;
            this.fullCallsBefore = fullCallsBefore;
        }
    }

    private final ModelledView view;
    private final Referee referee;
    private final Map<MemberId, Entry> entries = new LinkedHashMap<>();

    /** The members about which a losing claim arrived after their update was retired. */
    private final Set<MemberId> lostAfterRetiring = new HashSet<>();

    /** How many calls have sent a message that had no room for more. */
    private int fullCalls;

    NewsQueue(ModelledView view, Referee referee) {
        this.view = view;
        this.referee = referee;
    }

    void add(MemberUpdate claim) {
        Entry entry = new Entry(claim, fullCalls);
        Entry older = entries.put(claim.id(), entry);
        entry.olderSends = older == null ? 0 : older.olderSends + older.sendsWithSyncs;
        updateRetirement(entry);
        lostAfterRetiring.remove(claim.id());
        if (!Active.is(claim.state())) {
            entries.values().forEach(this::updateRetirement);
        }
    }

    void drop(MemberId id) {
        entries.remove(id);
    }

    void recordLosingClaim(MemberId id) {
        if (!entries.containsKey(id)) {
            lostAfterRetiring.add(id);
        }
    }

    /**
     * Counts the updates that one call sends. Copies that a rule requires may exceed the limit, so they count last.
     *
     * @param deaths how many members died in this instant; the cluster size n may include them or not
     */
    void count(SentMessages sends, int deaths) {
        fullCalls += sends.isAnyFull() ? 1 : 0;
        int limit = limit(view.clusterSize() + deaths);
        sends.forEachCopy((send, claim) -> {
            if (!isWholeView(send) && !sends.isRequiredCopy(send, claim.id())) {
                judgeCopy(send, claim, limit);
                countCopy(claim, 1);
            }
        });
        sends.forEachCopy((send, claim) -> {
            if (isWholeView(send) || sends.isRequiredCopy(send, claim.id())) {
                countCopy(claim, isWholeView(send) ? 0 : 1);
            }
        });
        // A second copy in one message breaks G1. For G2, the member may count it or not.
        sends.repeatedCopies().forEach(claim -> countCopy(claim, 0));
    }

    private void judgeCopy(Send send, MemberUpdate claim, int limit) {
        Entry entry = entries.get(claim.id());
        boolean held = view.claim(claim.id()).equals(Optional.of(claim));
        if (held && entry == null) {
            Reason reason = whyNotQueued(send, claim);
            reason.clause()
                    .note(
                            referee,
                            "no " + Wording.of(claim) + " in this message, since " + reason.why(),
                            Wording.of(send));
        } else if (held && entry.sends >= limit) {
            Clause.G2_NOT_TOO_OFTEN.note(
                    referee,
                    Wording.of(claim) + " in at most " + limitText(limit),
                    "in " + (entry.sends + 1) + " messages; the last is " + Wording.of(send));
        } else if (held) {
            entry.sentByChoice = true;
            entry.passedOver.ifPresent(tick -> reportShortTick(tick, claim));
            entry.passedOver = Optional.empty();
        }
    }

    private void reportShortTick(ShortTick tick, MemberUpdate queued) {
        String when = " the tick at " + ViewText.time(tick.call().now()) + ", since " + Wording.of(queued)
                + " was still queued";
        List<Send> sent = tick.call().actions().sends();
        if (sent.size() < tick.due()) {
            Clause.G3_FANOUT_IS_USED.noteOf(
                    tick.call(), referee, tick.due() + " messages from" + when, Wording.count(sent));
        } else {
            Clause.G2_PING_CARRIES_NEWS.noteOf(
                    tick.call(), referee, "an update in the Ping of" + when, "a Ping without updates");
        }
    }

    private Reason whyNotQueued(Send send, MemberUpdate claim) {
        if (view.isDeadStranger(claim.id())) {
            return Clause.M4_DEAD_STRANGER_IS_NOT_PASSED_ON.since("the first claim about it was " + claim.state());
        } else if (view.isSelf(claim.id()) && claim.incarnation() == 0) {
            return Clause.V2_NOTHING_QUEUED.since("the first own claim is never queued");
        } else if (claim.state() == MemberState.SUSPECT && send.to().equals(claim.address())) {
            return Clause.G2_RETIRED_STAYS_RETIRED.since(
                    "it was sent often enough, and T6 and T7 ask for no copy in this kind of message");
        }
        return lostAfterRetiring.contains(claim.id())
                ? Clause.M3_LOSER_IS_NOT_PASSED_ON.since("it was sent often enough, and no claim has won since then")
                : Clause.G2_RETIRED_STAYS_RETIRED.since("it was sent often enough, and has left the queue");
    }

    private String limitText(int limit) {
        return limit + " messages (" + Active.SENDS_PER_SIZE_FACTOR + " x L(n), with n = " + view.clusterSize() + ")";
    }

    /** @param sends 1 if the member must count this copy, 0 if it may */
    private void countCopy(MemberUpdate claim, int sends) {
        Entry entry = entries.get(claim.id());
        if (entry != null && entry.claim.equals(claim)) {
            entry.sends += sends;
            entry.sendsWithSyncs++;
            updateRetirement(entry);
        }
    }

    private void updateRetirement(Entry entry) {
        int limit = limit(view.clusterSize());
        entry.mayBeRetired |= entry.sendsWithSyncs >= limit;
        entry.retirableWithOlder |= entry.olderSends + entry.sendsWithSyncs >= limit;
    }

    /** The updates that cannot have been retired yet. */
    List<MemberUpdate> surelyQueued() {
        return entries.values().stream()
                .filter(entry -> !entry.mayBeRetired)
                .map(entry -> entry.claim)
                .toList();
    }

    /**
     * Records that a tick sent too little while these updates were queued. If one is sent later, the tick has broken G3
     * (or G2, if only its Ping was due). If none is, the queue has lost them (G2).
     */
    void passedOver(List<MemberUpdate> stillQueued, int due, Call call) {
        stillQueued.forEach(claim -> entries.get(claim.id()).passedOver = Optional.of(new ShortTick(due, call)));
    }

    /** G2: a tick had room and sent no update, so each queued update must have reached its count. */
    void judgeEmpty(List<MemberUpdate> stillQueued, int deaths) {
        for (MemberUpdate claim : stillQueued) {
            Entry entry = entries.get(claim.id());
            entry.mayBeRetired = true;
            boolean neverQueued = !entry.sentByChoice
                    && !entry.retirableWithOlder
                    && entry.fullCallsBefore == fullCalls
                    && !view.isSelf(claim.id());
            (neverQueued ? Clause.M4_WINNER_IS_QUEUED : Clause.G2_OFTEN_ENOUGH)
                    .note(
                            referee,
                            Wording.of(claim) + " in " + limitText(limit(view.clusterSize())),
                            "in " + entry.sends + " of them, and then a tick that sends no update"
                                    + circumstances(entry));
        }
        int limit = limit(view.clusterSize() + deaths);
        entries.values().removeIf(entry -> entry.sends >= limit);
    }

    /** What may have cost the update its place in the queue, or part of its count. */
    private String circumstances(Entry entry) {
        return (entry.fullCallsBefore < fullCalls ? "; some messages were full while it was queued" : "")
                + (entry.olderSends > 0 ? "; it replaced an older claim that had been sent already" : "");
    }

    private static int limit(int clusterSize) {
        return Active.SENDS_PER_SIZE_FACTOR * Active.sizeFactor(clusterSize - 1);
    }
}
