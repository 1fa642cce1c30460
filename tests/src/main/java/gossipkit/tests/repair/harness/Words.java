package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Messages in words, without the hashes: what counts is whose they are. */
public final class Words {

    private static final int SHOWN_MAX = 5;
    private static final int KEY_MAX = 40;
    private static final Pattern PLAIN = Pattern.compile("\\w+");

    private Words() {}

    /** {@code Hashes of the children of 4, 8}, {@code Buckets 85 with leo=01@1}, {@code Entries with leo=01@1}. */
    public static String of(RepairMessage message) {
        return kind(message) + " " + content(message);
    }

    static String of(List<RepairMessage> messages) {
        return messages.isEmpty()
                ? "no message"
                : messages.stream().map(Words::of).collect(Collectors.joining("\n"));
    }

    /** How a diagram shows a message. */
    static Message arrow(RepairMessage message) {
        return Message.of(kind(message), content(message));
    }

    /** How a diagram shows that a replica holds something else than before. */
    static Stream<Event> changes(long step, String replica, Map<String, Entry> before, Map<String, Entry> after) {
        return Tree.keysThatDiffer(before, after).stream()
                .map(key -> new Event.Changed(step, replica, key, entry(before, key) + " -> " + entry(after, key)));
    }

    private static String entry(Map<String, Entry> entries, String key) {
        return entries.containsKey(key) ? of(entries.get(key)) : "nothing";
    }

    static String kind(RepairMessage message) {
        return message.getClass().getSimpleName();
    }

    /** The same without its kind. */
    static String content(RepairMessage message) {
        return switch (message) {
            case Hashes(Map<String, Bytes> all) ->
                "of " + nodes(all.keySet())
                        + (all.size() == 1 ? ": " + all.values().iterator().next() : "");
            case Buckets buckets -> paths(buckets.buckets()) + " with " + of(buckets.entries());
            case Entries entries -> "with " + of(entries.entries());
        };
    }

    /** {@code leo=01@1, zoe=deleted@2}. */
    public static String of(Map<String, Entry> entries) {
        return entries.isEmpty()
                ? "no entries"
                : someOf(entries.entrySet().stream()
                        .map(entry -> key(entry.getKey()) + "=" + of(entry.getValue()))
                        .toList());
    }

    /** {@code 01@1}. */
    static String of(Entry entry) {
        return entry == null ? "null" : entry.value().map(Words::of).orElse("deleted") + "@" + entry.version();
    }

    /** A long value is cut. Its checksum tells it from one that differs only in the part that is left out. */
    static String of(Bytes value) {
        String hex = value.hex();
        if (hex.length() <= KEY_MAX) {
            return hex.isEmpty() ? "(empty)" : hex;
        }
        return "%s..%s (%d bytes, checksum %s)"
                .formatted(
                        hex.substring(0, 4),
                        hex.substring(hex.length() - 4),
                        value.size(),
                        Tree.sha256(value).hex().substring(0, 6));
    }

    /** The first entries; of many, only those that the others do not have. */
    static String apart(Map<String, Entry> entries, Map<String, Entry> others) {
        if (Math.max(entries.size(), others.size()) <= SHOWN_MAX) {
            return of(entries);
        }
        Map<String, Entry> own = new TreeMap<>(entries);
        own.keySet().retainAll(Tree.keysThatDiffer(entries, others));
        return of(own) + ", besides the " + (entries.size() - own.size()) + " that are as expected";
    }

    /** In quotes if it could be taken for more than a key. */
    static String key(String key) {
        if (key.length() > KEY_MAX) {
            return '"' + key.substring(0, KEY_MAX / 4) + "..." + key.substring(key.length() - KEY_MAX / 4) + "\" ("
                    + key.length() + " characters)";
        }
        return PLAIN.matcher(key).matches() ? key : '"' + key + '"';
    }

    /** All, or the first few and how many more there are. */
    static String someOf(Collection<?> all) {
        int shown = all.size() > SHOWN_MAX ? SHOWN_MAX - 2 : all.size();
        String some = all.stream().limit(shown).map(Object::toString).collect(Collectors.joining(", "));
        return some + (all.size() > shown ? " and " + (all.size() - shown) + " more" : "");
    }

    /** Nodes of which all children are there are named instead of these. */
    static String nodes(Collection<String> paths) {
        SortedSet<String> parents = Tree.parentsOf(paths);
        return !parents.isEmpty() && Tree.childrenOf(parents).equals(new TreeSet<>(paths))
                ? "the children of " + paths(parents)
                : paths(paths);
    }

    /** {@code 4, 8}; the root by its name, since its path is empty. */
    static String paths(Collection<String> paths) {
        return paths.isEmpty()
                ? "nothing"
                : paths.stream().map(path -> path.isEmpty() ? "the root" : path).collect(Collectors.joining(", "));
    }
}
