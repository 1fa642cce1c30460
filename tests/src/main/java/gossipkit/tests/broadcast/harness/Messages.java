package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.tests.Awkward;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** What the peers of a {@link Member} say. */
public final class Messages {

    /** The message that ends a link's part in the tree. */
    public static final Prune PRUNE = new Prune();

    /** Somebody far away, whom the member under test never meets. */
    private static final Address FAR_AWAY = new Address("far.away", 7946);

    /**
     * Neighbours have equal numbers, ids that read alike, equal hash codes, or an origin that the member knows. Their
     * payloads are empty, or long.
     */
    private static final List<MessageId> AWKWARD = List.of(
            new MessageId(new Address("far.away", 7947), 3),
            new MessageId(new Address("far.off", 7946), 3),
            new MessageId(new Address("a", 1), 11),
            new MessageId(new Address("a", 11), 1),
            new MessageId(new Address("Aa", 1), 1),
            new MessageId(new Address("BB", 1), 1),
            new MessageId(new Address("fd00::1", 7946), -1),
            new MessageId(new Address("fd00::1", 7946), 0),
            new MessageId(new Address("fd00::1", 7946), 1L << 32),
            new MessageId(new Address("fd00::1", 7946), Long.MAX_VALUE),
            new MessageId(new Address("fd00::1", 7946), Long.MAX_VALUE - 1),
            new MessageId(new Address("fd00::1", 7946), Long.MIN_VALUE),
            new MessageId(Member.address(2), Long.MIN_VALUE),
            new MessageId(Member.address(Member.SELF), -7));

    static final Bytes LONG = Bytes.parse("80ff".repeat(1_100));

    private static final int TAME = 3;

    /** The number of the last awkward message of a history. */
    static final int AWKWARD_MAX = TAME + AWKWARD.size();

    private Messages() {}

    /**
     * The message with that number in a history: three tame ones, then the awkward ones, then any number of others. Those
     * of a large history have more than a megabyte together, and its last one fits into no datagram.
     */
    static Gossip ofHistory(int number) {
        if (number > Awkward.MANY) {
            Bytes payload = number == Collections.max(Awkward.SIZES) ? Bytes.of(new byte[Awkward.HUGE]) : LONG;
            return new Gossip(gossip(number).id(), payload);
        }
        return number > TAME && number <= AWKWARD_MAX
                ? new Gossip(AWKWARD.get(number - TAME - 1), number % 5 == 0 ? LONG : Bytes.of())
                : gossip(number);
    }

    /** A message from far away. */
    public static Gossip gossip(int number) {
        return new Gossip(new MessageId(FAR_AWAY, number), Bytes.of((byte) number));
    }

    /** An announcement of those messages. */
    public static IHave iHave(Gossip... messages) {
        return new IHave(Arrays.stream(messages).map(Gossip::id).collect(Collectors.toSet()));
    }

    /** A request for that message. */
    public static Graft graft(Gossip message) {
        return new Graft(message.id());
    }
}
