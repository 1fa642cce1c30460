package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Wording;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** The messages of one call. Each rule takes those that it explains; what nobody takes should not have been sent. */
final class Sends {

    private record Copy(Address to, MemberId about) {}

    private final GossipConfig config;
    private final View view;
    private final Findings findings;
    private final List<Send> all;
    private final List<Send> unexplained;
    private final Set<Copy> compulsory = new HashSet<>();
    private final Set<MemberId> addressees = new HashSet<>();
    private final boolean ownClaimFirst;

    /** @param renewed whether the call gives the member a new claim about itself */
    Sends(Call call, boolean renewed, GossipConfig config, View view, Findings findings) {
        this.config = config;
        this.view = view;
        this.findings = findings;
        this.all = call.actions().sends();
        this.unexplained = new ArrayList<>(all);
        this.ownClaimFirst = renewed || view.hasLeft();
    }

    List<Send> all() {
        return all;
    }

    /** Removes and returns the messages of that kind. */
    List<Send> take(Class<? extends GossipMessage> kind) {
        List<Send> taken = new ArrayList<>(unexplained);
        taken.removeIf(send -> !kind.isInstance(send.message()));
        unexplained.removeIf(send -> kind.isInstance(send.message()));
        return taken;
    }

    /** Whether one of the messages has no room for more updates. */
    boolean isAnyFull() {
        for (Send send : all) {
            if (!isWholeView(send) && send.message().updates().size() >= config.maxPiggyback()) {
                return true;
            }
        }
        return false;
    }

    void forEachCopy(BiConsumer<Send, MemberUpdate> action) {
        all.forEach(send -> send.message().updates().forEach(claim -> action.accept(send, claim)));
    }

    boolean isCompulsory(Send send, MemberId about) {
        return ownClaimFirst && view.isSelf(about) || compulsory.contains(new Copy(send.to(), about));
    }

    /** That member has sent the message of this call. */
    void cameFrom(MemberId sender) {
        addressees.add(sender);
    }

    /** Whether a message of this call may be meant for that member, at whichever address. */
    boolean isAddressee(MemberId id) {
        return addressees.contains(id);
    }

    /** S2, G4, L2: the message must carry the member's own claim. */
    void demandOwnClaim(Send send, Clause clause) {
        MemberUpdate own = view.ownClaim();
        if (!send.message().updates().contains(own)) {
            findings.add(
                    clause, Wording.of(own) + " in the message to " + Wording.receiver(send.to()), Wording.of(send));
        }
    }

    /** T6, T7: the message must tell its receiver what is held against it, unless the own claim takes the only place. */
    void demandAccusation(Send send, MemberId receiver, Clause clause) {
        allowAccusation(send, receiver).ifPresent(claim -> {
            List<MemberUpdate> carried = send.message().updates();
            boolean noRoom = ownClaimFirst
                    && config.maxPiggyback() == 1
                    && !isWholeView(send)
                    && carried.contains(view.ownClaim());
            if (!noRoom && !carried.contains(claim)) {
                findings.add(clause, Wording.of(claim) + " in the message to " + receiver, Wording.of(send));
            }
        });
    }

    /** The message may tell its receiver what is held against it, even if that is retired. Returns that claim. */
    Optional<MemberUpdate> allowAccusation(Send send, MemberId receiver) {
        addressees.add(receiver);
        Optional<MemberUpdate> accusation = view.get(receiver)
                .filter(member -> member.state() != MemberState.ALIVE && !view.isSelf(receiver))
                .map(Member::toUpdate);
        accusation.ifPresent(claim -> compulsory.add(new Copy(send.to(), receiver)));
        return accusation;
    }

    /**
     * G1 and G5, and that nothing else was sent.
     *
     * @param replaced claims that this tick or timer has replaced or forgotten: a message of the same instant may have them
     */
    void judgeForm(List<MemberUpdate> replaced) {
        Set<Address> receivers = new HashSet<>();
        for (Send send : all) {
            if (send.to().equals(view.self().address())) {
                findings.add(Clause.G5, "no message to its own address", Wording.of(send));
            } else if (!receivers.add(send.to())) {
                findings.add(Clause.G5, "at most one message to " + Wording.receiver(send.to()), Wording.ofAll(all));
            }
            judgeContent(send, replaced);
        }
        unexplained.forEach(send -> findings.add(
                ruleOf(send.message()),
                "no " + send.message().getClass().getSimpleName() + " from this call",
                Wording.of(send)));
    }

    private void judgeContent(Send send, List<MemberUpdate> replaced) {
        List<MemberUpdate> updates = send.message().updates();
        if (!isWholeView(send) && updates.size() > config.maxPiggyback()) {
            findings.add(
                    Clause.G1,
                    "no more updates in a message than maxPiggyback, " + config.maxPiggyback(),
                    updates.size() + " in " + Wording.of(send));
        }
        Set<MemberId> mentioned = new HashSet<>();
        for (MemberUpdate claim : updates) {
            if (!mentioned.add(claim.id())) {
                findings.add(Clause.G1, "one update about " + claim.id() + " in a message", Wording.of(send));
            } else if (!replaced.contains(claim) && (view.isSelf(claim.id()) || !view.hasLeft())) {
                judgeClaim(send, claim);
            }
        }
    }

    private void judgeClaim(Send send, MemberUpdate claim) {
        Optional<MemberUpdate> held = view.claim(claim.id());
        if (held.isEmpty()) {
            findings.add(Clause.M6, "no claim about " + claim.id() + ", which is not in the view", Wording.of(send));
        } else if (!held.get().equals(claim)) {
            findings.add(
                    view.hasAlwaysLost(claim) ? Clause.M3 : Clause.G1_NEWEST,
                    "only what the view holds now: " + Wording.withAddress(held.get()),
                    Wording.withAddress(claim) + " in " + Wording.nameOf(send.message()));
        }
    }

    private Clause ruleOf(GossipMessage message) {
        if (view.hasLeft()) {
            return Clause.L2;
        } else if (message instanceof Gossip) {
            return Clause.G4;
        } else if (message instanceof Ping) {
            return Clause.P1;
        } else if (message instanceof PingReq) {
            return Clause.P4;
        } else if (message instanceof Ack) {
            return Clause.P3;
        }
        return message instanceof Sync ? Clause.J2 : Clause.J1;
    }

    static boolean isWholeView(Send send) {
        return send.message() instanceof Sync || send.message() instanceof SyncRequest;
    }
}
