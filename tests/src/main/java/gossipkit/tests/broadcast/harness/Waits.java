package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import java.util.List;
import java.util.Set;

/** Judges what a member sends when a wait is over: each IHave and each Graft, and those that do not come. */
record Waits(ExpectedMember expected, BroadcastWords words, Findings findings) {

    /** Is told of each broken rule. */
    @FunctionalInterface
    interface Findings {
        void broken(String rule, String demanded, String found);
    }

    void compareAnnouncement(Send send, long now) {
        ExpectedAnnouncements waiting = expected.announcements();
        Address to = send.to();
        Set<MessageId> ids = ((IHave) send.message()).ids();
        for (MessageId id : ids) {
            if (!waiting.allowed(to).contains(id)) {
                String found = text(send, now);
                findings.broken(
                        expected.wasDropped(to, id) ? "P3" : "A1", "no " + words.of(id) + " for " + name(to), found);
            }
        }
        waiting.lackingIn(ids, to).ifPresent(id -> {
            String found = text(send, now);
            notAnnounced(to, words.of(id) + " in that IHave, too", found);
        });
        if (!waiting.mayComeAt(now)) {
            findings.broken("A1", "an IHave one announceDelay after the first id began to wait", text(send, now));
        }
        waiting.drop(to);
    }

    void compareRequest(Send send, long now) {
        MessageId id = ((Graft) send.message()).id();
        ExpectedSearch search = expected.searches().get(id);
        if (search == null || !search.hasHolder(send.to())) {
            String why = expected.remembers(id) ? "for a message that is here" : "to somebody who is no holder of it";
            findings.broken(expected.ruleAgainstAsking(send.to(), id), "no Graft " + why, text(send, now));
        } else if (!search.mayAskAt(now)) {
            findings.broken(search.isFirstWait() ? "G1" : "G2", "a Graft only when the wait is over", text(send, now));
        }
        if (search != null) {
            expected.asks(send.to(), search, now);
        }
    }

    void demandNothingOverdue(int lastPeer, long now) {
        for (int number = 2; number <= lastPeer; number++) {
            Address peer = Member.address(number);
            expected.announcements()
                    .overdue(peer, now)
                    .ifPresent(id -> notAnnounced(peer, "IHave " + words.of(id) + " to " + name(peer), "no IHave"));
        }
        expected.searches().forEach((id, search) -> {
            if (search.isOverdue(now)) {
                findings.broken(expected.searchRule(id, search), "Graft " + words.of(id), "no Graft");
            }
        });
    }

    private String text(Send send, long now) {
        return words.of(new Actions(List.of(send))) + " at " + now + " ms";
    }

    private String name(Address peer) {
        return words.of(Set.of(peer));
    }

    private void notAnnounced(Address peer, String demanded, String found) {
        findings.broken(expected.eager().contains(peer) ? "A2" : "B3", demanded, found);
    }
}
