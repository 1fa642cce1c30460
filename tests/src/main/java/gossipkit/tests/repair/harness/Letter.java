package gossipkit.tests.repair.harness;

import gossipkit.repair.Entry;
import gossipkit.repair.RepairMessage;
import java.util.List;
import java.util.Map;

/**
 * A message on its way.
 *
 * @param number tells letters apart
 * @param at when it was sent
 * @param from its sender
 * @param to its receiver
 * @param message what it says
 * @param held what the sender held when it wrote it: so nobody has to know how hashes are made to know what they tell
 */
public record Letter(long number, long at, String from, String to, RepairMessage message, Map<String, Entry> held) {

    /** What those letters say. */
    public static List<RepairMessage> messages(List<Letter> letters) {
        return letters.stream().map(Letter::message).toList();
    }

    /** The same with another message, as somebody might write it who holds the same. */
    public Letter saying(RepairMessage other) {
        return new Letter(number, at, from, to, other, held);
    }

    /** {@code a -> b: Entries with leo=01@1}. */
    @Override
    public String toString() {
        return from + " -> " + to + ": " + Words.of(message);
    }

    /** The entries that it brings. */
    public Map<String, Entry> entries() {
        if (message instanceof RepairMessage.Buckets shown) {
            return shown.entries();
        }
        return message instanceof RepairMessage.Entries given ? given.entries() : Map.of();
    }
}
