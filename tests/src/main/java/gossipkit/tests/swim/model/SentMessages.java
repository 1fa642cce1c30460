package gossipkit.tests.swim.model;

import static gossipkit.tests.swim.harness.Actions.isWholeView;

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
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Wording;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Part of the SWIM model: the messages that one call sent. Each rule {@linkplain #take takes} the messages that it
 * expects; any that remain should not have been sent.
 */
final class SentMessages {

    private static final int REPEATS_MAX = 100;

    private record Copy(Address to, MemberId about) {}

    private final GossipConfig config;
    private final ModelledView view;
    private final Referee referee;
    private final List<Send> all;
    private final List<Send> unexplained;
    private final Set<Copy> requiredCopies = new HashSet<>();
    private final Set<MemberId> addressees = new HashSet<>();
    private final List<MemberUpdate> repeated = new ArrayList<>();
    private final boolean ownClaimFirst;

    /** @param renewed whether the call gives the member a new claim about itself */
    SentMessages(Call call, boolean renewed, GossipConfig config, ModelledView view, Referee referee) {
        this.config = config;
        this.view = view;
        this.referee = referee;
        this.all = call.actions().sends();
        this.unexplained = new ArrayList<>(all);
        this.ownClaimFirst = renewed || view.hasLeft();
    }

    List<Send> all() {
        return all;
    }

    /** G5: very many messages to the same addresses end the run. Judging each would use up the time of all checks. */
    void judgeFlood() {
        if (all.size() > REPEATS_MAX) {
            long receivers = all.stream().map(Send::to).distinct().count();
            if (all.size() - receivers > REPEATS_MAX) {
                Clause.G5_ONE_MESSAGE_PER_ADDRESS.stop(
                        referee,
                        "at most one message to each address from this call",
                        all.size() + " messages to " + receivers + (receivers == 1 ? " address" : " addresses"));
            }
        }
    }

    /** Removes and returns the messages of that kind. */
    List<Send> take(Class<? extends GossipMessage> kind) {
        List<Send> taken = new ArrayList<>(unexplained);
        taken.removeIf(send -> !kind.isInstance(send.message()));
        unexplained.removeIf(send -> kind.isInstance(send.message()));
        return taken;
    }

    boolean isAnyFull() {
        for (Send send : all) {
            if (!isWholeView(send) && send.message().updates().size() >= config.maxPiggyback()) {
                return true;
            }
        }
        return false;
    }

    /** Visits each claim of each message, and skips repeats within a message. */
    void forEachCopy(BiConsumer<Send, MemberUpdate> action) {
        for (Send send : all) {
            List<MemberUpdate> updates = send.message().updates();
            (repeated.isEmpty() ? updates : new LinkedHashSet<>(updates)).forEach(claim -> action.accept(send, claim));
        }
    }

    /** The claims that {@link #judgeForm} has found in a message that had one about the same member already. */
    List<MemberUpdate> repeatedCopies() {
        return repeated;
    }

    boolean isRequiredCopy(Send send, MemberId about) {
        return ownClaimFirst && view.isSelf(about) || requiredCopies.contains(new Copy(send.to(), about));
    }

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
            clause.note(
                    referee, Wording.of(own) + " in the message to " + Wording.receiver(send.to()), Wording.of(send));
        }
    }

    /** T6, T7: a receiver that is not ALIVE must be told so (the accusation), unless the own claim leaves no room. */
    void demandAccusation(Send send, MemberId receiver, Clause clause) {
        allowAccusation(send, receiver).ifPresent(claim -> {
            List<MemberUpdate> carried = send.message().updates();
            boolean noRoom = ownClaimFirst
                    && config.maxPiggyback() == 1
                    && !isWholeView(send)
                    && carried.contains(view.ownClaim());
            if (!noRoom && !carried.contains(claim)) {
                clause.note(referee, Wording.of(claim) + " in the message to " + receiver, Wording.of(send));
            }
        });
    }

    /** Lets the message tell a receiver that it is not ALIVE, even if that update is retired. Returns the claim. */
    Optional<MemberUpdate> allowAccusation(Send send, MemberId receiver) {
        addressees.add(receiver);
        Optional<MemberUpdate> accusation = view.get(receiver)
                .filter(member -> member.state() != MemberState.ALIVE && !view.isSelf(receiver))
                .map(Member::toUpdate);
        accusation.ifPresent(claim -> requiredCopies.add(new Copy(send.to(), receiver)));
        return accusation;
    }

    /**
     * Judges the contents (G1) and receivers (G5) of all messages, and reports those that no rule took.
     *
     * @param replaced claims that this tick or timer has replaced or forgotten; its messages may still carry them
     */
    void judgeForm(List<MemberUpdate> replaced) {
        Set<Address> receivers = new HashSet<>();
        for (Send send : all) {
            if (send.to().equals(view.self().address())) {
                Clause.G5_NOT_THE_OWN_ADDRESS.note(
                        referee, "no message to " + send.to() + ", the address of the member itself", Wording.of(send));
            } else if (!receivers.add(send.to())) {
                Clause.G5_ONE_MESSAGE_PER_ADDRESS.note(
                        referee,
                        "at most one message to " + Wording.receiver(send.to()) + " from this call",
                        Wording.ofAll(all.stream()
                                .filter(one -> one.to().equals(send.to()))
                                .toList()));
            }
            judgeContent(send, replaced);
        }
        unexplained.forEach(send -> clauseAgainst(send.message())
                .note(
                        referee,
                        "no " + send.message().getClass().getSimpleName() + " from this call",
                        Wording.of(send)));
    }

    private void judgeContent(Send send, List<MemberUpdate> replaced) {
        List<MemberUpdate> updates = send.message().updates();
        if (!isWholeView(send) && updates.size() > config.maxPiggyback()) {
            Clause.G1_MAX_PIGGYBACK.note(
                    referee,
                    "at most maxPiggyback = " + config.maxPiggyback() + " updates in a message",
                    updates.size() + " updates in " + Wording.of(send));
        }
        Set<MemberId> mentioned = new HashSet<>();
        for (MemberUpdate claim : updates) {
            if (!mentioned.add(claim.id())) {
                repeated.add(claim);
                List<MemberUpdate> about = updates.stream()
                        .filter(one -> one.id().equals(claim.id()))
                        .toList();
                Clause.G1_ONE_UPDATE_PER_MEMBER.note(
                        referee,
                        "at most one update about " + claim.id() + " in a message",
                        about.size() + " in the " + Wording.nameOf(send.message()) + ": " + Wording.ofAny(about));
            } else if (!replaced.contains(claim) && (view.isSelf(claim.id()) || !view.hasLeft())) {
                judgeClaim(send, claim);
            }
        }
    }

    private void judgeClaim(Send send, MemberUpdate claim) {
        Optional<MemberUpdate> held = view.claim(claim.id());
        if (held.isEmpty()) {
            Clause.M6_QUEUE_FORGETS_TOO.note(
                    referee, "no claim about " + claim.id() + ", which is not in the view", Wording.of(send));
        } else if (!held.get().equals(claim)) {
            Function<MemberUpdate, String> text =
                    claim.address().equals(held.get().address()) ? Wording::of : Wording::withAddress;
            (view.hasAlwaysLost(claim) ? Clause.M3_LOSER_IS_NOT_PASSED_ON : Clause.G1_CURRENT_CLAIM)
                    .note(
                            referee,
                            "no other claim about " + claim.id() + " than the one in the view: "
                                    + text.apply(held.get()),
                            text.apply(claim) + " in the " + Wording.nameOf(send.message()));
        }
    }

    private Clause clauseAgainst(GossipMessage message) {
        if (view.hasLeft()) {
            return Clause.L2_NO_OTHER_MESSAGE;
        }
        return switch (message) {
            case Gossip _ -> Clause.G4_NO_OTHER_GOSSIP;
            case Ping _ -> Clause.P1_NO_OTHER_PING;
            case PingReq _ -> Clause.P4_ONCE_AT_TIMEOUT;
            case Ack _ -> Clause.P3_NO_OTHER_ACK;
            case Sync _ -> Clause.J2;
            case SyncRequest _ -> Clause.J1_NOTHING_ELSE;
        };
    }
}
