package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

final class Dissemination {

    private final Myself self;
    private final MemberTable others;
    private final Broadcasts queue;
    private final Settings config;
    private final RandomGenerator random;

    Dissemination(Myself self, MemberTable others, Broadcasts queue, Settings config, RandomGenerator random) {
        this.self = self;
        this.others = others;
        this.queue = queue;
        this.config = config;
        this.random = random;
    }

    void enqueueOwnClaim() {
        queue.add(self.claim());
    }

    List<MemberUpdate> piggyback(List<MemberUpdate> compulsory) {
        return queue.take(compulsory);
    }

    List<MemberUpdate> compulsory(MemberId receiver, Outbox out) {
        List<MemberUpdate> claims = new ArrayList<>(2);
        if (out.isRefuting() || self.hasLeft()) {
            claims.add(self.claim());
        }
        Belief held = others.heldAgainst(receiver);
        if (held != null) {
            claims.add(held.claim());
        }
        return claims;
    }

    List<MemberUpdate> viewFor(MemberId receiver) {
        List<MemberUpdate> view = new ArrayList<>();
        view.add(self.claim());
        for (Belief belief : others.all()) {
            if (belief.mayBePassedOn() || belief.id().equals(receiver)) {
                view.add(belief.claim());
            }
        }
        return view;
    }

    void spread(Outbox out) {
        if (queue.isEmpty()) {
            return;
        }
        for (Belief receiver : chooseReceivers(config.fanout() - out.messages(), out)) {
            if (!queue.isEmpty()) {
                out.send(receiver.address(), new Gossip(piggyback(List.of())));
            }
        }
    }

    void announce(Outbox out) {
        announceTo(config.fanout(), out);
    }

    void announceRefutation(Address rumourCameFrom, Outbox out) {
        if (!out.isClosedTo(rumourCameFrom)) {
            tellOwnClaim(rumourCameFrom, out);
        }
        announceTo(config.fanout() - 1, out);
    }

    private void announceTo(int receivers, Outbox out) {
        for (Belief receiver : chooseReceivers(receivers, out)) {
            tellOwnClaim(receiver.address(), out);
        }
    }

    private void tellOwnClaim(Address to, Outbox out) {
        out.send(to, new Gossip(piggyback(List.of(self.claim()))));
    }

    private List<Belief> chooseReceivers(int count, Outbox out) {
        return RandomChoice.distinct(count, others.active(), member -> !out.isClosedTo(member.address()), random);
    }
}
