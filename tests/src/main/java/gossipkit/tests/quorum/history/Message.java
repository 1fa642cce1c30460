package gossipkit.tests.quorum.history;

import gossipkit.quorum.Kind;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The move of a "quorum" history in which a message arrives. The copy methods each change one component.
 *
 * @param to the receiver in a {@link Storm}; other histories send everything to node1
 * @param origin the member that owns the slot (one broadcast); {@code number} tells its slots apart
 */
public record Message(Kind kind, int sender, int to, int origin, long number, Payload payload, Credential credential)
        implements Move {

    /** The origin proposes x in its first slot. */
    public static Message propose(int origin) {
        return new Message(Kind.PROPOSE, origin, 1, origin, 0, Payload.X, Credential.USUAL);
    }

    /** The sender echoes x in the first slot of node2. */
    public static Message echo(int sender) {
        return propose(2).as(Kind.ECHO).from(sender);
    }

    /** The sender is ready for x in the first slot of node2. */
    public static Message ready(int sender) {
        return echo(sender).as(Kind.READY);
    }

    public Message as(Kind other) {
        return new Message(other, sender, to, origin, number, payload, credential);
    }

    public Message from(int other) {
        return new Message(kind, other, to, origin, number, payload, credential);
    }

    /** Returns a copy with another receiver. */
    public Message at(int other) {
        return new Message(kind, sender, other, origin, number, payload, credential);
    }

    /** Returns a copy with another origin. */
    public Message of(int other) {
        return new Message(kind, sender, to, other, number, payload, credential);
    }

    public Message numbered(long other) {
        return new Message(kind, sender, to, origin, other, payload, credential);
    }

    public Message saying(Payload other) {
        return new Message(kind, sender, to, origin, number, other, credential);
    }

    public Message showing(Credential other) {
        return new Message(kind, sender, to, origin, number, payload, other);
    }

    /** Repeats this message from consecutive senders, starting with its own sender. */
    public Series fromEach(int members) {
        return new Series(this, Series.Each.SENDER, members);
    }

    /** Repeats this message in consecutive slots, starting with its own slot. */
    public Series inEach(int slots) {
        return new Series(this, Series.Each.NUMBER, slots);
    }

    @Override
    public List<Move> simpler() {
        return simplifications().stream()
                .<Move>map(change -> change.apply(this))
                .toList();
    }

    /** Shrinking changes all matching messages at once, because votes add up only while they stay alike. */
    @Override
    public List<UnaryOperator<Move>> tamings() {
        List<UnaryOperator<Move>> all = new ArrayList<>();
        simplifications().forEach(change -> all.add(move -> move.changing(change)));
        // Also tries member numbers up to 4, which mean the same member after the group has shrunk.
        IntStream.of(sender, origin)
                .filter(member -> member > Size.USUAL.members())
                .forEach(member -> IntStream.of(2, 3, 4, 1)
                        .forEach(tame -> all.add(move -> move.renumbering(any -> any == member ? tame : any))));
        return all;
    }

    private List<UnaryOperator<Message>> simplifications() {
        List<UnaryOperator<Message>> all = new ArrayList<>();
        credential.simpler().forEach(tame -> all.add(one -> one.credential == credential ? one.showing(tame) : one));
        payload.simpler().forEach(tame -> all.add(one -> one.payload == payload ? one.saying(tame) : one));
        LongStream.of(0, 1, 2, number < 0 ? -1 : History.USUAL_MAX_BROADCASTS, number / 2)
                .filter(tame -> number < 0 ? tame > number : tame < number)
                .forEach(tame -> all.add(one -> one.number == number ? one.numbered(tame) : one));
        if (sender < MALLORY || origin < MALLORY) { // NEIGHBOUR and LOOKALIKE become MALLORY, the plain stranger.
            all.add(one -> one.from(Math.max(MALLORY, one.sender)).of(Math.max(MALLORY, one.origin)));
        }
        return all;
    }

    @Override
    public Move changing(UnaryOperator<Message> change) {
        return change.apply(this);
    }

    @Override
    public Optional<String> awkward() {
        if (sender < MALLORY || origin < MALLORY) {
            return Optional.of("a stranger whose address has the host or the hash code of a member's");
        }
        return number < -1 || number > History.USUAL_MAX_BROADCASTS
                ? Optional.of("the slot number " + number)
                : credential.awkward().or(payload::awkward);
    }
}
