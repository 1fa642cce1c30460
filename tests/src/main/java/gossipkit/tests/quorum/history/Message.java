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
 * A message arrives.
 *
 * @param to in a storm, its receiver
 * @param origin of its slot
 * @param number of its slot
 */
public record Message(Kind kind, int sender, int to, int origin, long number, Payload payload, Credential credential)
        implements Move {

    /** That member proposes x in its first slot. */
    public static Message propose(int origin) {
        return new Message(Kind.PROPOSE, origin, 1, origin, 0, Payload.X, Credential.USUAL);
    }

    /** That member echoes x in the first slot of node2. */
    public static Message echo(int sender) {
        return propose(2).as(Kind.ECHO).from(sender);
    }

    /** That member is ready for x in the first slot of node2. */
    public static Message ready(int sender) {
        return echo(sender).as(Kind.READY);
    }

    /** The same of another kind. */
    public Message as(Kind other) {
        return new Message(other, sender, to, origin, number, payload, credential);
    }

    /** The same from another sender. */
    public Message from(int other) {
        return new Message(kind, other, to, origin, number, payload, credential);
    }

    /** The same at another member of a storm. */
    public Message at(int other) {
        return new Message(kind, sender, other, origin, number, payload, credential);
    }

    /** The same in a slot of another origin. */
    public Message of(int other) {
        return new Message(kind, sender, to, other, number, payload, credential);
    }

    /** The same with another number. */
    public Message numbered(long other) {
        return new Message(kind, sender, to, origin, other, payload, credential);
    }

    /** The same with another payload. */
    public Message saying(Payload other) {
        return new Message(kind, sender, to, origin, number, other, credential);
    }

    /** The same with another certificate. */
    public Message showing(Credential other) {
        return new Message(kind, sender, to, origin, number, payload, other);
    }

    /** The same from so many members, beginning with its sender. */
    public Series fromEach(int members) {
        return new Series(this, Series.Each.SENDER, members);
    }

    /** The same in so many slots, beginning with its own. */
    public Series inEach(int slots) {
        return new Series(this, Series.Each.NUMBER, slots);
    }

    @Override
    public List<Move> simpler() {
        return changes().stream().<Move>map(change -> change.apply(this)).toList();
    }

    /** Votes are counted together only if they all change in the same way. */
    @Override
    public List<UnaryOperator<Move>> tamings() {
        List<UnaryOperator<Move>> all = new ArrayList<>();
        changes().forEach(change -> all.add(move -> move.changing(change)));
        // A higher number would mean another member in a smaller group.
        IntStream.of(sender, origin)
                .filter(member -> member > Size.USUAL.members())
                .forEach(member -> IntStream.of(2, 3, 4, 1)
                        .forEach(tame -> all.add(move -> move.renumbering(any -> any == member ? tame : any))));
        return all;
    }

    private List<UnaryOperator<Message>> changes() {
        List<UnaryOperator<Message>> all = new ArrayList<>();
        credential.tamer().forEach(tame -> all.add(one -> one.credential == credential ? one.showing(tame) : one));
        payload.tamer().forEach(tame -> all.add(one -> one.payload == payload ? one.saying(tame) : one));
        LongStream.of(0, 1, 2, number < 0 ? -1 : History.USUAL_MAX_BROADCASTS, number / 2)
                .filter(tame -> number < 0 ? tame > number : tame < number)
                .forEach(tame -> all.add(one -> one.number == number ? one.numbered(tame) : one));
        if (sender < MALLORY || origin < MALLORY) {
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
