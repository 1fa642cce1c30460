package gossipkit.tests.swim.history;

import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.Peer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A step of a SWIM history in which messages arrive. The first carries the claims that {@link Claiming} prepared. */
sealed interface Delivery extends Move {

    /** The simplest delivery: a Gossip, which only brings the claims and needs no answer. */
    static Move gossip() {
        return new Gossip(Sender.from(2));
    }

    /** The sender of the message; peer 2, unless the move names another. */
    default Sender sender() {
        return Sender.from(2);
    }

    @Override
    default Optional<String> awkward() {
        return sender().awkward();
    }

    private static List<Move> gossipOr(List<Move> some, Stream<Move> more) {
        return Stream.of(Stream.of(gossip()), some.stream(), more)
                .flatMap(forms -> forms)
                .toList();
    }

    record Gossip(Sender sender) implements Delivery {

        @Override
        public void play(Player player) {
            player.peers().send(sender, (peer, claims) -> Peer.gossip(claims));
        }

        @Override
        public List<Move> simpler() {
            return gossipOr(sender.simpler(Gossip::new), Stream.of());
        }
    }

    record Sync(Sender sender) implements Delivery {

        @Override
        public void play(Player player) {
            player.peers().send(sender, (peer, claims) -> Peer.sync(claims));
        }

        @Override
        public List<Move> simpler() {
            return gossipOr(sender.simpler(Sync::new), Stream.of());
        }
    }

    record SyncRequest(Sender sender) implements Delivery {

        @Override
        public void play(Player player) {
            player.peers().send(sender, Peer::syncRequest);
        }

        @Override
        public List<Move> simpler() {
            return gossipOr(sender.simpler(SyncRequest::new), Stream.of());
        }
    }

    record Ping(Sender sender, Seq seq) implements Delivery {

        @Override
        public void play(Player player) {
            player.peers()
                    .send(sender, (peer, claims) -> peer.ping(player.peers().seq(seq), claims));
        }

        @Override
        public List<Move> simpler() {
            return gossipOr(
                    sender.simpler(other -> new Ping(other, seq)),
                    seq.simpler().stream().map(other -> new Ping(sender, other)));
        }

        @Override
        public Optional<String> awkward() {
            return seq.awkward().or(sender::awkward);
        }
    }

    record PingReq(Sender sender, int target, Seq seq) implements Delivery {

        @Override
        public void play(Player player) {
            player.peers().request(sender, target, seq);
        }

        /** Also tries another sender if the sender is the target, since such a run is hard to read. */
        @Override
        public List<Move> simpler() {
            Stream<Move> otherSender = Stream.of(Sender.from(target == 2 ? 3 : 2))
                    .filter(other -> sender.peer() == target)
                    .map(other -> new PingReq(other, target, seq));
            return gossipOr(
                    sender.simpler(other -> new PingReq(other, target, seq)),
                    Stream.concat(
                            otherSender, seq.simpler().stream().map(other -> new PingReq(sender, target, other))));
        }

        @Override
        public Optional<String> awkward() {
            return seq.awkward().or(sender::awkward);
        }
    }

    /** A burst of PingReqs, each with a different seq (sequence number). */
    record PingReqs(int requester, int target, int count) implements Delivery {

        @Override
        public void play(Player player) {
            IntStream.range(0, count).forEach(index -> single(index).play(player));
        }

        private Move single(int index) {
            return new PingReq(Sender.from(requester), target, Seq.exactly(index));
        }

        @Override
        public List<Move> simpler() {
            return CountShrinker.fewer(count, fewer -> new PingReqs(requester, target, fewer));
        }

        @Override
        public List<Move> parts() {
            return CountShrinker.parts(count, this::single);
        }

        @Override
        public Optional<String> awkward() {
            return CountShrinker.many(count, "PingReqs");
        }
    }

    /** One Gossip with {@code count} ever newer claims about a peer. The member must not keep the older ones. */
    record Renewals(int about, int count) implements Delivery {
        @Override
        public void play(Player player) {
            renew(player, 1);
            player.queries().demandNoGrowth(count, () -> renew(player, count));
        }

        private void renew(Player player, int claims) {
            for (int higher = 1; higher <= claims; higher++) {
                player.peers()
                        .claim(player.peers().claimAbout(about, MemberState.ALIVE, new Incarnation(true, higher)));
            }
            gossip().play(player);
            player.peers().tick(true);
        }
    }

    /** How an Ack fails to match its Ping. */
    enum Flaw {
        NONE(0),
        OTHER_MEMBER(0),
        SEQ_ONE_HIGHER(1),
        SEQ_ONE_LOWER(-1),
        SEQ_SAME_AS_INT(1L << 32);

        final long addedToSeq;

        Flaw(long addedToSeq) {
            this.addedToSeq = addedToSeq;
        }
    }

    /**
     * An Ack for the member's last Ping ({@code back} 0), or the one before it (1), and so on. It comes from the peer
     * {@code via}. Here {@link Move#TARGET} means the receiver of that Ping.
     */
    record Ack(int via, int back, Flaw flaw) implements Delivery {

        @Override
        public void play(Player player) {
            player.peers().acknowledge(back, via, flaw);
        }

        @Override
        public List<Move> simpler() {
            Flaw milder = flaw == Flaw.SEQ_SAME_AS_INT ? Flaw.SEQ_ONE_HIGHER : flaw;
            return List.of(
                    gossip(), new Ack(TARGET, back, flaw), new Ack(via, back, Flaw.NONE), new Ack(via, back, milder));
        }

        @Override
        public Optional<String> awkward() {
            return Optional.of("an Ack whose seq is 2^32 above the seq of the Ping")
                    .filter(text -> flaw == Flaw.SEQ_SAME_AS_INT);
        }
    }

    /** Each Ping that has no Ack gets one, the oldest first. */
    record AllAcks() implements Delivery {

        @Override
        public void play(Player player) {
            player.peers().acknowledgeAll();
        }

        @Override
        public List<Move> simpler() {
            // MAX_VALUE reaches back to the oldest Ping.
            return List.of(new Ack(TARGET, 0, Flaw.NONE), new Ack(TARGET, Integer.MAX_VALUE, Flaw.NONE));
        }
    }

    record Duplicate() implements Delivery {

        @Override
        public void play(Player player) {
            player.peers().sendAgain();
        }
    }
}
