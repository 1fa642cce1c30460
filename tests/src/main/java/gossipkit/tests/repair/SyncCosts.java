package gossipkit.tests.repair;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.tests.Subject;
import gossipkit.tests.repair.harness.Letter;
import gossipkit.tests.repair.harness.Replicas;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures what a sync costs: how many hashes and how many entries travel, for each depth of the tree and number of
 * differences. The table in the instructions is what it prints for the reference.
 */
public final class SyncCosts {

    private static final String YOUR_CLASS = "gossipkit.exercise.repair.MerkleReplica";
    private static final int KEYS = 10_000;
    private static final List<Integer> DIFFERENCES = List.of(1, 10, 100, 1_000);
    private static final int DEPTH_MAX = 4;

    private SyncCosts() {}

    /** Measures the class that {@link Subject#PROPERTY} names, or else the learner's. */
    public static void main(String[] args) {
        System.setProperty(Subject.PROPERTY, System.getProperty(Subject.PROPERTY, YOUR_CLASS));
        table().forEach(System.out::println);
    }

    /** The lines of the table. Each is measured when it is asked for. */
    public static Stream<String> table() {
        String head = DIFFERENCES.stream()
                .map(count -> text("%,d differ", count))
                .collect(Collectors.joining(" | ", "| depth | ", " |"));
        String rule = "|---".repeat(DIFFERENCES.size() + 1) + "|";
        return Stream.concat(
                Stream.of(head, rule), IntStream.rangeClosed(1, DEPTH_MAX).mapToObj(SyncCosts::row));
    }

    private static String row(int depth) {
        int buckets = 1 << 4 * depth;
        Replicas replicas = Replicas.begin(new RepairConfig(depth, buckets));
        replicas.putAll("a", entries(KEYS, 0));
        replicas.putAll("b", entries(KEYS, 0));
        return DIFFERENCES.stream()
                .map(differences -> {
                    replicas.putAll("a", entries(differences, differences));
                    return cost(replicas.syncUndisturbed("a", "b"));
                })
                .collect(Collectors.joining(" | ", "| " + depth + " | ", " |"));
    }

    private static Map<String, Entry> entries(int count, long version) {
        return IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(
                        number -> "key" + number,
                        number -> Entry.of(version, Bytes.utf8("value")),
                        (a, b) -> a,
                        TreeMap::new));
    }

    private static String cost(List<Letter> letters) {
        int hashes = 0;
        int entries = 0;
        for (Letter letter : letters) {
            if (letter.message() instanceof Hashes some) {
                hashes += some.hashes().size();
            }
            entries += letter.entries().size();
        }
        return text("%,d / %,d", hashes, entries);
    }

    private static String text(String format, Object... numbers) {
        return String.format(Locale.ROOT, format, numbers);
    }
}
