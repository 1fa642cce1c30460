package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import java.util.List;
import java.util.Set;

/**
 * Checks the announcements (IHave) and requests (Graft) that a member sends when its timers fire, and reports overdue
 * ones. A search is the member's wait for a missing message, and its holders are the peers that have announced it.
 */
record TimedSendChecker(BroadcastSettings settings, ExpectedMember expected, BroadcastWords words, Findings findings) {

    @FunctionalInterface
    interface Findings {
        void broken(String clause, String demanded, String found);
    }

    void compareAnnouncement(Send send, long now) {
        ExpectedAnnouncements waiting = expected.announcements();
        Address to = send.to();
        Set<MessageId> ids = ((IHave) send.message()).ids();
        for (MessageId id : ids) {
            if (!waiting.allowed(to).contains(id)) {
                String found = text(send, now);
                findings.broken(
                        expected.wasDropped(to, id) ? "P3.not-announced" : "A1.only-waiting-ids",
                        "no " + words.of(id) + " in an IHave to " + name(to),
                        found);
            }
        }
        waiting.lackingIn(ids, to).ifPresent(id -> {
            String found = text(send, now);
            reportMissingIHave(to, "A1.all-ids-together", words.of(id) + " in this IHave too", found);
        });
        if (!waiting.mayComeAt(now)) {
            String delay = settings.announceDelay().toMillis() + " ms (announceDelay)";
            findings.broken("A1.on-time", "the IHave " + delay + " after the first id began to wait", text(send, now));
        }
        waiting.sent(to);
    }

    void compareRequest(Send send, long now) {
        MessageId id = ((Graft) send.message()).id();
        ExpectedSearch search = expected.searches().get(id);
        if (search == null || !search.hasHolder(send.to())) {
            String why = expected.remembers(id)
                    ? "because this message has come"
                    : "because " + name(send.to()) + " is not among its holders now";
            findings.broken(
                    expected.clauseAgainstAsking(send.to(), id),
                    "no Graft " + words.of(id) + ", " + why,
                    text(send, now));
        } else if (!search.mayAskAt(now)) {
            reportMistimedGraft(id, search, text(send, now), now);
        }
        if (search != null) {
            expected.asks(send.to(), search, now);
        }
    }

    private void reportMistimedGraft(MessageId id, ExpectedSearch search, String found, long now) {
        long began = now - settings.graftTimeout().toMillis();
        if (!search.isFirstWait()) {
            findings.broken("G2.one-holder-per-wait", describeDueGraft(id, search), found);
        } else if (expected.wasAnnouncedLate(id, began)) {
            String why = "because the IHave at " + began + " ms starts no wait: the message was still remembered then";
            findings.broken("G1.only-missing-messages", "no Graft " + words.of(id) + " yet, " + why, found);
        } else {
            findings.broken("G1.first-wait", describeDueGraft(id, search), found);
        }
    }

    void demandNothingOverdue(int lastPeer, long now) {
        for (int number = 2; number <= lastPeer; number++) {
            Address peer = Member.address(number);
            ExpectedAnnouncements waiting = expected.announcements();
            waiting.overdue(peer, now)
                    .ifPresent(id -> reportMissingIHave(
                            peer,
                            waiting.isAnySent() ? "A1.announced-every-time" : "B3.announced-to-lazy-peers",
                            "IHave " + words.of(id) + " to " + name(peer) + " by " + waiting.deadline(peer, id) + " ms",
                            "no such IHave"));
        }
        expected.searches().forEach((id, search) -> {
            if (search.isOverdue(now)) {
                findings.broken(expected.searchClause(id, search), describeDueGraft(id, search), "no such Graft");
            }
        });
    }

    private String describeDueGraft(MessageId id, ExpectedSearch search) {
        String when = search.isFirstWait()
                ? settings.graftTimeout().toMillis() + " ms (graftTimeout) after the IHave"
                : settings.retryTimeout().toMillis() + " ms (retryTimeout) after the Graft before";
        return "Graft " + words.of(id) + " " + when;
    }

    private String text(Send send, long now) {
        return words.of(new Actions(List.of(send))) + " at " + now + " ms";
    }

    private String name(Address peer) {
        return words.of(Set.of(peer));
    }

    private void reportMissingIHave(Address peer, String clauseIfLazy, String demanded, String found) {
        findings.broken(expected.eager().contains(peer) ? "A2" : clauseIfLazy, demanded, found);
    }
}
