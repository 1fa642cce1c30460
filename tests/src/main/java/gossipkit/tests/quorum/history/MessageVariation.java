package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Credential.ANCIENT;
import static gossipkit.tests.quorum.history.Credential.DISTANT;
import static gossipkit.tests.quorum.history.Credential.ENDLESS;
import static gossipkit.tests.quorum.history.Credential.EXPIRED;
import static gossipkit.tests.quorum.history.Credential.RENEWED;
import static gossipkit.tests.quorum.history.Credential.SAME_LOW_BITS;
import static gossipkit.tests.quorum.history.Credential.SECOND;
import static gossipkit.tests.quorum.history.Credential.SHORT;
import static gossipkit.tests.quorum.history.Credential.USUAL;
import static gossipkit.tests.quorum.history.Move.revoke;
import static gossipkit.tests.quorum.history.Move.waitUntil;

import gossipkit.quorum.Kind;
import gossipkit.tests.quorum.history.Move.Revocation;
import gossipkit.tests.quorum.model.History;
import gossipkit.tests.quorum.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Replaces one ordinary message of a "quorum" history with moves that provoke a bug, such as a duplicate or a forgery.
 * The model supplies the expected results. To catch a new kind of bug, add a variation: it is then played with each
 * kind of message, at each threshold, and in random histories.
 *
 * @param task the first task that the variation needs
 * @param moves returns the replacement of a plain message: always equally many moves, and the last one is a message
 */
record MessageVariation(int task, Function<Message, List<Move>> moves) {

    /** In task order. Of two variations that find the same bug, the one that names the rule better comes first. */
    static final List<MessageVariation> ALL = Stream.of(counting(), admitting(), lapsing(), flooding())
            .flatMap(List::stream)
            .toList();

    private static List<MessageVariation> counting() {
        return List.of(
                new MessageVariation(Task.ECHO, plain -> List.of(plain, plain)),
                new MessageVariation(Task.ECHO, plain -> List.of(previous(plain), plain)),
                new MessageVariation(Task.ECHO, plain -> List.of(rival(next(plain)), plain)),
                new MessageVariation(Task.ECHO, plain -> List.of(rival(plain), plain)),
                new MessageVariation(Task.ECHO, plain -> List.of(rival(previous(plain)), plain)),
                new MessageVariation(Task.ECHO, plain -> List.of(elsewhere(plain), plain)),
                new MessageVariation(Task.ECHO, plain -> List.of(elsewhere(plain), rival(elsewhere(plain)), plain)),
                new MessageVariation(
                        Task.DELIVER,
                        plain -> List.of(otherVote(elsewhere(plain)), rival(otherVote(elsewhere(plain))), plain)),
                new MessageVariation(Task.ECHO, plain -> List.of(plain.of(plain.origin() + 1), plain)),
                new MessageVariation(Task.ECHO, plain -> List.of(plain.showing(ENDLESS))),
                new MessageVariation(Task.READY, plain -> List.of(proposal(plain), plain)),
                new MessageVariation(Task.READY, plain -> List.of(rival(proposal(plain)), plain)),
                new MessageVariation(Task.READY, plain -> List.of(proposal(plain), rival(proposal(plain)), plain)),
                new MessageVariation(Task.READY, plain -> List.of(plain, rival(proposal(plain)))),
                new MessageVariation(Task.DELIVER, plain -> List.of(otherVote(plain), plain)),
                new MessageVariation(Task.DELIVER, plain -> List.of(rival(otherVote(plain)), plain)));
    }

    /** Each invalid message comes twice, because a subject may fill a cache before it has verified the message. */
    private static List<MessageVariation> admitting() {
        List<MessageVariation> variations = new ArrayList<>();
        for (int stranger : List.of(Move.MALLORY, Move.NEIGHBOUR, Move.LOOKALIKE)) {
            variations.add(new MessageVariation(
                    Task.ADMIT, plain -> List.of(plain.from(stranger), plain.from(stranger), plain)));
        }
        for (Credential bad : Credential.bad()) {
            variations.add(
                    new MessageVariation(Task.ADMIT, plain -> List.of(plain.showing(bad), plain.showing(bad), plain)));
        }
        variations.add(new MessageVariation(
                Task.ADMIT, plain -> List.of(plain.from(Move.MALLORY).showing(Credential.ORIGINS), plain)));
        variations.add(new MessageVariation(
                Task.ADMIT, plain -> List.of(previous(plain).showing(SECOND), plain.showing(SECOND))));
        variations.add(new MessageVariation(
                Task.ADMIT, plain -> List.of(elsewhere(plain).showing(SECOND), plain, plain.showing(SECOND))));
        variations.add(new MessageVariation(
                Task.ADMIT, plain -> List.of(previous(plain).showing(Credential.FORGED), plain)));
        return variations;
    }

    private static List<MessageVariation> lapsing() {
        Move expiry = waitUntil(Moment.SHORT_EXPIRY);
        Move weeks = waitUntil(Moment.FOUR_WEEKS);
        Stream<Function<Message, List<Move>>> all = Stream.of(
                plain -> List.of(plain.showing(EXPIRED), plain.showing(EXPIRED), plain),
                plain -> List.of(plain.showing(ANCIENT), previous(plain).showing(EXPIRED), plain),
                plain -> List.of(elsewhere(plain).showing(SHORT), expiry, plain.showing(SHORT), plain),
                plain -> List.of(waitUntil(Moment.BEFORE_SHORT_EXPIRY), plain.showing(SHORT)),
                plain -> List.of(waitUntil(Moment.AFTER_SHORT_EXPIRY), plain.showing(SHORT), plain.showing(RENEWED)),
                plain -> List.of(elsewhere(plain).showing(RENEWED), weeks, plain.showing(SHORT), plain),
                plain -> List.of(revoke(1), plain.showing(SECOND)),
                plain -> List.of(proposal(plain), revoke(plain.origin()), plain.showing(SECOND)),
                plain -> List.of(revoke(plain.sender() - 1), plain.showing(SECOND)),
                plain -> List.of(revoke(Move.MALLORY), revoke(Move.NEIGHBOUR), plain),
                plain -> List.of(revocation(plain, USUAL), plain, plain, plain.showing(SECOND)),
                plain -> List.of(
                        revocation(plain, USUAL), revocation(plain, USUAL), plain, plain.showing(SAME_LOW_BITS)),
                plain -> List.of(revocation(plain, SECOND), weeks, plain.showing(SECOND), plain),
                plain -> List.of(revocation(plain, SAME_LOW_BITS), plain.showing(SAME_LOW_BITS), plain),
                plain -> List.of(revocation(plain, DISTANT), plain.showing(DISTANT), plain),
                plain -> List.of(
                        revocation(plain, ENDLESS),
                        plain.showing(ENDLESS),
                        next(plain).showing(ENDLESS)),
                plain -> List.of(
                        elsewhere(plain).showing(SHORT),
                        revocation(plain, SHORT),
                        weeks,
                        plain.showing(RENEWED),
                        plain),
                plain -> List.of(
                        revocation(plain, USUAL), elsewhere(plain).showing(SECOND), plain, plain.showing(SECOND)),
                plain -> List.of(plain, revocation(plain, USUAL), plain.showing(SECOND)),
                // No certificate with a revoked serial ends the revocation, not even an expired one.
                plain -> List.of(
                        revocation(plain, USUAL),
                        plain.showing(Credential.BACKDATED),
                        plain.showing(Credential.EXTENDED),
                        plain,
                        plain.showing(SECOND)),
                plain -> List.of(revocation(plain, SHORT), weeks, plain.showing(SHORT), plain.showing(RENEWED), plain),
                plain -> List.of(proposal(plain), waitUntil(Moment.USUAL_EXPIRY), plain, plain.showing(DISTANT)),
                plain -> List.of(waitUntil(Moment.CENTURIES), plain, plain.showing(DISTANT)));
        return all.map(moves -> new MessageVariation(Task.LAPSE, moves)).toList();
    }

    private static List<MessageVariation> flooding() {
        Move weeks = waitUntil(Moment.FOUR_WEEKS);
        return List.of(
                new MessageVariation(
                        Task.FLOOD,
                        plain -> List.of(
                                previous(plain).saying(Payload.TOO_LARGE), plain.saying(Payload.TOO_LARGE), plain)),
                new MessageVariation(
                        Task.FLOOD, plain -> List.of(plain.numbered(plain.number() + (1L << Integer.SIZE)), plain)),
                new MessageVariation(
                        Task.FLOOD,
                        plain -> List.of(plain.numbered(-plain.number() - 1), plain.of(Move.MALLORY), plain)),
                new MessageVariation(
                        Task.FLOOD, plain -> List.of(plain, weeks, plain, previous(plain), proposal(plain))));
    }

    /** Returns the message from the member that voted just before its sender. */
    private static Message previous(Message plain) {
        return plain.from(plain.sender() - 1);
    }

    /** Returns the message from a member that has not voted yet. */
    static Message next(Message plain) {
        return plain.from(plain.sender() + 1);
    }

    /** Returns the message in another slot (broadcast) of the same origin. A number up to 7 stays up to 7. */
    static Message elsewhere(Message plain) {
        return plain.numbered(plain.number() ^ (History.LOW_NUMBER_MAX + 1) / 2);
    }

    /** Returns the message with a look-alike payload. */
    private static Message rival(Message plain) {
        return plain.saying(plain.payload().twin());
    }

    private static Message otherVote(Message plain) {
        return plain.as(plain.kind() == Kind.READY ? Kind.ECHO : Kind.READY);
    }

    static Message proposal(Message plain) {
        return plain.as(Kind.PROPOSE).from(plain.origin());
    }

    private static Move revocation(Message plain, Credential revoked) {
        return new Revocation(1, plain.sender(), revoked, 0);
    }
}
