package gossipkit.tests.repair.harness;

import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.tests.Measurement;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Replicas for the guarantees of "repair". It checks no rules, only what can be read and what a sync costs. */
public final class Store {

    /** A correct sync has at most 7 messages. An endless sync loses all messages beyond this number. */
    private static final int MESSAGES_MAX = 12;

    /** Enough for a subject that repairs only one bucket in a sync. */
    private static final int ROUNDS_MAX = 20;

    private final Replicas replicas;
    private final List<String> names;
    private final Queue<Letter> inTransit = new ArrayDeque<>();
    private Map<String, Entry> newest = Map.of();

    public Store(RepairConfig config, String... names) {
        this.replicas = Replicas.begin(config);
        this.names = List.of(names);
    }

    /** Writes the entries at one replica, in their order. */
    public void write(String name, Map<String, Entry> entries) {
        replicas.write(name, entries);
        newest = Tree.merged(newest, entries);
    }

    /** Writes directly to the replica all entries that the syncs have not brought it. */
    public void complete(String name) {
        Map<String, Entry> missing = new TreeMap<>(newest);
        missing.entrySet().removeAll(replicas.entries(name).entrySet());
        if (!missing.isEmpty()) {
            replicas.write(name, missing);
        }
    }

    /** Runs an undisturbed sync, and returns how many entries were sent. */
    public int sync(String from, String to) {
        return syncLosing(from, to, MESSAGES_MAX);
    }

    /** Runs a sync that loses the message with the index {@code lost}, counted from 0, and all later ones. */
    public int syncLosing(String from, String to, int lost) {
        begin(from, to);
        int entries = deliver(lost);
        inTransit.forEach(replicas::lose);
        inTransit.clear();
        return entries;
    }

    /** Starts a sync. Its first message is queued behind all messages in transit. */
    public void begin(String from, String to) {
        inTransit.addAll(replicas.sync(from, to));
    }

    /** Delivers up to the given number of messages, answers included, and returns how many entries they held. */
    public int deliver(int messages) {
        int entries = 0;
        for (int number = 0; number < messages && !inTransit.isEmpty(); number++) {
            Letter letter = inTransit.remove();
            if (names.contains(letter.to())) {
                entries += letter.entries().size();
                inTransit.addAll(replicas.arrive(letter).answer());
            } else {
                replicas.lose(letter);
            }
        }
        return entries;
    }

    /** Repeats a round of syncs until two rounds after all replicas are up to date, or until a round changes nothing. */
    public void settle(Runnable round) {
        List<Map<String, Entry>> held = held();
        for (int done = 0; done < ROUNDS_MAX && !held.stream().allMatch(newest::equals); done++) {
            List<Map<String, Entry>> before = held;
            round.run();
            held = held();
            if (held.equals(before)) {
                return;
            }
        }
        if (held.stream().allMatch(newest::equals)) {
            // A replica may crash, or undo a repair, only once there is nothing left to repair.
            round.run();
            round.run();
        }
    }

    public Map<String, Entry> entries(String name) {
        return replicas.entries(name);
    }

    /** The replicas at which a reader lacks a newest value or version, or gets a deleted value. */
    public List<String> outdatedReplicas() {
        List<String> outdated =
                names.stream().filter(name -> !outdatedAt(name).isEmpty()).toList();
        outdated.stream().findFirst().ifPresent(name -> replicas.show(name, () -> newest));
        return outdated;
    }

    private List<Map<String, Entry>> held() {
        return names.stream().map(replicas::entries).toList();
    }

    /** Counts the keys that are outdated at any replica. {@code what} is their description in the report. */
    public Measurement outdatedKeys(String what) {
        Set<String> outdated = new TreeSet<>();
        String shown = null;
        for (String name : names) {
            if (outdated.addAll(outdatedAt(name))) {
                shown = Objects.requireNonNullElse(shown, name);
            }
        }
        if (shown != null) {
            replicas.show(shown, () -> newest);
        }
        return Measurement.of(what, outdated.size());
    }

    private List<String> outdatedAt(String name) {
        Map<String, Entry> held = entries(name);
        return newest.keySet().stream()
                .filter(key -> !liveEntry(held, key).equals(liveEntry(newest, key)))
                .toList();
    }

    private static Optional<Entry> liveEntry(Map<String, Entry> entries, String key) {
        return Optional.ofNullable(entries.get(key))
                .filter(entry -> entry.value().isPresent());
    }
}
