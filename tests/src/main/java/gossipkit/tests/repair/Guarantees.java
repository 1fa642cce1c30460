package gossipkit.tests.repair;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Measurement;
import gossipkit.tests.Subject;
import gossipkit.tests.repair.harness.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.Example;

/**
 * Checks the guarantees of the lab "repair". None fails by chance: by rule C1, each undisturbed sync of two different
 * replicas repairs a bucket (a leaf of the hash tree), and keys and buckets are the same with every seed.
 */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    /** The limit on differing nodes in one answer is never reached, so a bug in task 5 does not prevent a pass. */
    private static final RepairConfig CONFIG = RepairConfig.defaults().withMaxBranches(256);

    /** A shallow tree for runs with many keys, since a correct subject may hash all keys again for each bucket. */
    private static final RepairConfig FLAT = CONFIG.withDepth(1);

    private static final int CUSTOMERS = 64;
    private static final int SYNC_MESSAGES = CONFIG.depth() + 3;
    private static final String OUTDATED_TEXT = "keys whose newest entry some replica lacks after the syncs";
    private static final int BUSY_SYNCS = 20;

    /** A version that is a time in milliseconds. As an int, it is negative. */
    private static final long TIMESTAMP = 1_700_000_000_000L;

    /** Each write wins over the earlier ones for its key. Some differ only in a last byte that is not valid text. */
    private static final List<Map<String, Entry>> SMALL_CHANGES = List.of(
            Map.of("Zoë", Entry.of(0, Bytes.of())),
            Map.of("Zoë", Entry.of(1, Bytes.parse("00".repeat(100) + "fe"))),
            Map.of("Zoë", Entry.of(1, Bytes.parse("00".repeat(100) + "ff"))),
            Map.of("Zoë", Entry.deleted(2), "zoë", value(1, 1)),
            Map.of("Zoë", value(TIMESTAMP, 1)));

    @Example
    @Check(rules = {})
    void everyWriteReachesAllReplicas() {
        spreadWrites(new Store(CONFIG, "a", "b", "c"));
        overtakeRunningSync(value(3, 3), OUTDATED_TEXT);
        takeTurns();
        keepWriting();
        writeAtTheEdges();
        for (String writer : List.of("a", "b")) {
            List.of("eve", "leo").forEach(key -> writeAfterASync(FLAT, writer, key));
        }
        writeAfterASync(CONFIG.withDepth(3), "b", "eve");
    }

    /** Writes a key of the first bucket, then one of the last. Each is the only difference that can guide a sync. */
    private static void writeAtTheEdges() {
        Store store = new Store(CONFIG, "a", "b");
        for (String key : List.of("key489", "key204")) {
            store.write("a", Map.of(key, value(1, 1)));
            store.settle(() -> store.sync("a", "b"));
            store.outdatedKeys(OUTDATED_TEXT).demandNone();
        }
    }

    /** After a sync of two equal replicas, the writer adds one key and changes another. Only replica a begins syncs. */
    private static void writeAfterASync(RepairConfig config, String writer, String key) {
        Store store = new Store(config, "a", "b");
        List.of("a", "b").forEach(name -> store.write(name, sameEntryFor(value(1, 1), List.of("eve", "leo"))));
        store.sync("a", "b");
        store.write(writer, sameEntryFor(value(2, 2), List.of("ann", key)));
        store.settle(() -> store.sync("a", "b"));
        store.outdatedKeys(OUTDATED_TEXT).demandNone();
    }

    /** Each replica in turn fetches a write from the next one, and passes it on to the third. */
    private static void takeTurns() {
        List<String> names = new ArrayList<>(List.of("a", "b", "c"));
        Store store = new Store(FLAT, "a", "b", "c");
        for (Map<String, Entry> write : SMALL_CHANGES) {
            store.write(names.get(1), write);
            store.settle(() -> names.subList(1, 3).forEach(peer -> store.sync(names.get(0), peer)));
            store.outdatedKeys(OUTDATED_TEXT).demandNone();
            Collections.rotate(names, 1);
        }
    }

    /** The bucket of bob lies between those of two keys that change before each sync. They must not starve it. */
    private static void keepWriting() {
        Store store = new Store(FLAT, "a", "b");
        store.write("a", Map.of("bob", value(1, 1)));
        for (int sync = 1; sync <= BUSY_SYNCS && !store.entries("b").containsKey("bob"); sync++) {
            store.write("a", sameEntryFor(value(sync, sync), List.of("ann", "ida")));
            store.sync("a", "b");
        }
        Measurement.of(
                        "ann and ida change before each of " + BUSY_SYNCS + " syncs. Replicas that still lack bob",
                        store.entries("b").containsKey("bob") ? 0 : 1)
                .demandNone();
    }

    @Example
    @Check(rules = {})
    void everyWriteReachesAllReplicasWithEconomy() {
        spreadWrites(new Store(CONFIG.withMaxBranches(1), "a", "b", "c"));
    }

    /** Replica a always has two syncs running at once, with b and with c. */
    @Example
    @Check(rules = {})
    void everyWriteReachesAllReplicasWithFaults() {
        Store store = new Store(CONFIG, "a", "b", "c");
        store.write("b", Map.of("bob", value(1, 1)));
        store.settle(() -> {
            List.of("b", "c").forEach(peer -> store.begin("a", peer));
            store.deliver(2 * SYNC_MESSAGES);
        });
        store.outdatedKeys(OUTDATED_TEXT).demandNone();
    }

    /** The keys eve and leo share a bucket. Each other key has its own, so no other key's repair brings it along. */
    private static void spreadWrites(Store store) {
        Random random = new Random(Subject.seedFor("repair writes"));
        List<String> writers = shuffled(List.of("a", "b", "c"), random);
        List<String> keys = shuffled(List.of("ann", "bob", "ida"), random);
        for (String name : List.of("a", "b", "c")) {
            store.write(name, sameEntryFor(value(1, 1), keys));
        }
        store.sync("a", "b");
        store.write("a", Map.of(keys.get(0), value(2, 2)));
        // Only the version is new.
        store.write("c", Map.of(keys.get(1), value(2, 1)));
        store.write(writers.get(0), Map.of(keys.get(2), value(2, 4)));
        store.write(writers.get(1), Map.of(keys.get(2), value(2, 5)));
        store.write("b", sameEntryFor(value(1, 6), List.of("eve", "leo")));
        // Each key of a bucket must count for its hash.
        for (String key : List.of("zoe", "eve", "leo")) {
            store.write("a", Map.of(key, value(2, 7)));
            store.settle(() -> List.of("b", "c").forEach(peer -> store.sync("a", peer)));
            store.outdatedKeys(OUTDATED_TEXT).demandNone();
        }
    }

    /** Replica b gets the newest entry while the last message of a sync is bringing it an older one. */
    private static void overtakeRunningSync(Entry newest, String what) {
        Store store = new Store(CONFIG, "a", "b");
        store.write("a", Map.of("ann", value(2, 2)));
        store.begin("a", "b");
        store.deliver(SYNC_MESSAGES - 1);
        store.write("b", Map.of("ann", newest));
        store.deliver(1);
        store.settle(() -> store.sync("a", "b"));
        store.outdatedKeys(what).demandNone();
    }

    /** Nothing changes between the two syncs, so the second one repeats the messages of the first. */
    @Example
    @Check(rules = {})
    void aLostMessageOnlyDelaysAWrite() {
        for (int lost = 0; lost < SYNC_MESSAGES; lost++) {
            Store store = new Store(CONFIG, "a", "b");
            store.write("a", Map.of("ann", value(2, 2)));
            store.write("b", Map.of("ann", value(1, 1)));
            store.syncLosing("a", "b", lost);
            store.sync("a", "b");
            store.outdatedKeys(OUTDATED_TEXT).demandNone();
        }
    }

    /** One replica deletes a key that it holds, and one that has not reached it yet. The other one was away. */
    @Example
    @Check(rules = {})
    void aDeletedKeyStaysDeleted() {
        String what = "deleted keys that still have a value at some replica after the syncs";
        for (String deleter : List.of("a", "b")) {
            Store store = new Store(CONFIG, "a", "b");
            store.write(deleter, Map.of("ann", value(1, 1)));
            store.write(deleter.equals("a") ? "b" : "a", sameEntryFor(value(1, 1), List.of("ann", "bob")));
            store.write(deleter, sameEntryFor(Entry.deleted(2), List.of("ann", "bob")));
            store.settle(() -> store.sync("a", "b"));
            store.outdatedKeys(what).demandNone();
        }
        overtakeRunningSync(Entry.deleted(3), what);
        Store tie = new Store(FLAT, "a", "b");
        tie.write("a", Map.of("ann", Entry.of(1, Bytes.of())));
        tie.write("b", Map.of("ann", Entry.deleted(1)));
        tie.settle(() -> tie.sync("a", "b"));
        tie.outdatedKeys(what).demandNone();
    }

    @Example
    @Check(rules = {})
    void aNewReplicaGetsAllKeys() {
        for (String holder : List.of("a", "b")) {
            Store store = new Store(FLAT, "a", "b");
            store.write(holder, shuffledCustomers(new Random(Subject.seedFor("repair newcomer"))));
            store.settle(() -> store.sync("a", "b"));
            store.outdatedKeys("an empty replica syncs with one that has " + CUSTOMERS + " keys. Keys still missing")
                    .demandNone();
        }
    }

    /** A correct subject sends one bucket, which holds 1 to 7 of these keys, and one entry back. */
    @Example
    @Check(rules = {})
    void aSyncDoesNotSendTheWholeStore() {
        Random random = new Random(Subject.seedFor("repair cost"));
        Store store = new Store(FLAT, "a", "b");
        store.write("a", shuffledCustomers(random));
        store.sync("a", "b");
        store.complete("b");
        store.write("b", Map.of("customer" + (1 + random.nextInt(CUSTOMERS)), value(2, 0)));
        Measurement.of(
                        "two replicas differ in 1 of " + CUSTOMERS + " keys. Entries that their sync sent",
                        store.sync("a", "b"))
                .demandAtMost(CUSTOMERS / 2, "2 to 8");
    }

    private static Map<String, Entry> shuffledCustomers(Random random) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        shuffled(IntStream.rangeClosed(1, CUSTOMERS).boxed().toList(), random)
                .forEach(number -> entries.put("customer" + number, value(1, number)));
        return entries;
    }

    private static Map<String, Entry> sameEntryFor(Entry entry, List<String> keys) {
        Map<String, Entry> entries = new TreeMap<>();
        keys.forEach(key -> entries.put(key, entry));
        return entries;
    }

    private static Entry value(long version, int value) {
        return Entry.of(version, Bytes.of((byte) value));
    }

    private static <T> List<T> shuffled(List<T> all, Random random) {
        List<T> copy = new ArrayList<>(all);
        Collections.shuffle(copy, random);
        return copy;
    }
}
