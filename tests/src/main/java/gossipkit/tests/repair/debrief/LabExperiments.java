package gossipkit.tests.repair.debrief;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.tests.Experiments;
import gossipkit.tests.repair.harness.Replicas;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The debrief of "repair": shows how long a repair takes, and two ways in which it spreads the wrong entry. */
public final class LabExperiments implements Experiments {

    private static final int KEYS = 100;
    /** One sync for each bucket: even the slowest correct subject needs no more. */
    private static final int SYNCS_MAX = 256;

    @Override
    public List<Experiment> all() {
        return List.of(
                new Experiment("Syncs until both agree", LabExperiments::syncsUntilEqual),
                new Experiment("A clock that is ahead", LabExperiments::fastClock),
                new Experiment("Cleaning up deletions", LabExperiments::droppedDeletions));
    }

    private static List<String> syncsUntilEqual() {
        return Stream.of(1, 10, KEYS).map(LabExperiments::describeRepair).toList();
    }

    private static String describeRepair(int missing) {
        Replicas replicas = Replicas.begin(RepairConfig.defaults());
        IntStream.range(0, KEYS).forEach(key -> replicas.replica("a").put("key" + key, entry(1, "value")));
        IntStream.range(missing, KEYS).forEach(key -> replicas.replica("b").put("key" + key, entry(1, "value")));
        String start = "b lacks " + missing + " of " + KEYS + " keys: ";
        int messages = 0;
        for (int syncs = 1; syncs <= SYNCS_MAX; syncs++) {
            messages += replicas.syncUndisturbed("a", "b").size();
            if (replicas.entries("a").equals(replicas.entries("b"))) {
                return start + "equal after sync " + syncs + ", " + messages + " messages in all";
            }
        }
        return start + "still different after " + SYNCS_MAX + " syncs";
    }

    private static List<String> fastClock() {
        Replicas replicas = Replicas.begin(RepairConfig.defaults());
        replicas.put("a", "ann", entry(1300, "Old Street"));
        replicas.put("b", "ann", entry(1230, "New Street"));
        String before = describeBoth(replicas);
        replicas.syncUndisturbed("a", "b");
        return List.of("before the sync: " + before, "after the sync: " + describeBoth(replicas));
    }

    private static List<String> droppedDeletions() {
        return List.of(
                "a keeps the deletion. After the sync: " + afterAbsence("a"),
                "a is rebuilt without deletions. After the sync: " + afterAbsence("rebuilt a"));
    }

    /** Ann is deleted at a while b is away. Then b syncs with a, or with a copy of a's living entries. */
    private static String afterAbsence(String partner) {
        Replicas replicas = Replicas.begin(RepairConfig.defaults());
        replicas.put("b", "ann", entry(1, "Old Street"));
        replicas.put("a", "ann", entry(1, "Old Street"));
        replicas.put("a", "ann", Entry.deleted(2));
        replicas.entries("a").entrySet().stream()
                .filter(held -> held.getValue().value().isPresent())
                .forEach(held -> replicas.put("rebuilt a", held.getKey(), held.getValue()));
        replicas.syncUndisturbed(partner, "b");
        return "a has " + describeAnn(replicas, partner) + ", b has " + describeAnn(replicas, "b");
    }

    private static String describeBoth(Replicas replicas) {
        return "a has " + describeAnn(replicas, "a") + ", b has " + describeAnn(replicas, "b");
    }

    private static String describeAnn(Replicas replicas, String replica) {
        Entry entry = replicas.entries(replica).get("ann");
        if (entry == null) {
            return "nothing";
        }
        String value = entry.value()
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
                .orElse("deleted");
        return value + "@" + entry.version();
    }

    private static Entry entry(long version, String value) {
        return Entry.of(version, Bytes.utf8(value));
    }
}
