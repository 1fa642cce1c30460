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
 * What a replica is for. Tasks 1 to 4 are enough. No luck is involved: by rule C1 each undisturbed sync of two replicas
 * that differ repairs a bucket, and the keys, and so their buckets, are the same with every seed.
 */
@Checks(Checks.GUARANTEES)
public class Guarantees {

    private static final RepairConfig CONFIG = RepairConfig.defaults();

    /** For many keys, since a correct class may hash them all anew for each bucket. */
    private static final RepairConfig FLAT = CONFIG.withDepth(1);

    private static final int CUSTOMERS = 64;

    /** Eve and leo share a bucket. Each other key has its own, so that it is not repaired along with another one. */
    @Example
    @Check(rules = {})
    void everyWriteReachesAllReplicas() {
        Random random = new Random(Subject.seedFor("repair writes"));
        Store store = new Store(CONFIG, "a", "b", "c");
        List<String> writers = shuffled(List.of("a", "b", "c"), random);
        List<String> keys = shuffled(List.of("ann", "bob", "ida"), random);
        for (String name : List.of("a", "b", "c")) {
            store.write(name, each(value(1, 1), keys));
        }
        store.sync("a", "b");
        store.write("a", Map.of(keys.get(0), value(2, 2)));
        store.write("c", Map.of(keys.get(1), value(2, 3)));
        store.write(writers.get(0), Map.of(keys.get(2), value(2, 4)));
        store.write(writers.get(1), Map.of(keys.get(2), value(2, 5)));
        store.write("b", each(value(1, 6), List.of("eve", "leo")));
        store.write("a", Map.of("zoe", value(1, 7)));
        store.settle(() -> {
            store.sync("a", "b");
            store.sync("a", "c");
        });
        store.outdatedKeys("keys whose newest value some replica lacks after the syncs, of 6")
                .demandNone();
    }

    /** Nothing changes between the two syncs, so the second one repeats the messages of the first. */
    @Example
    @Check(rules = {})
    void aLostMessageOnlyDelaysAWrite() {
        Store store = new Store(CONFIG, "a", "b");
        store.write("a", Map.of("ann", value(2, 2)));
        store.write("b", Map.of("ann", value(1, 1)));
        store.syncLosing("a", "b", 1 + new Random(Subject.seedFor("repair loss")).nextInt(4));
        store.settle(() -> store.sync("a", "b"));
        store.outdatedKeys("keys whose newest value some replica lacks after the next sync, of 1")
                .demandNone();
    }

    /** One replica deletes a key that it holds, and one that has not reached it yet. The other one was away. */
    @Example
    @Check(rules = {})
    void aDeletedKeyStaysDeleted() {
        Random random = new Random(Subject.seedFor("repair deletions"));
        Store store = new Store(CONFIG, "a", "b");
        List<String> keys = shuffled(List.of("ann", "bob", "eve", "ida"), random);
        store.write("a", Map.of(keys.get(0), value(1, 1)));
        store.write("b", each(value(1, 1), keys.subList(0, 2)));
        store.write("a", each(Entry.deleted(2), keys.subList(0, 2)));
        store.settle(() -> {
            store.sync("a", "b");
            store.sync("b", "a");
        });
        store.outdatedKeys("deleted keys that still have a value at some replica after the syncs, of 2")
                .demandNone();
    }

    @Example
    @Check(rules = {})
    void aNewReplicaGetsAllKeys() {
        Store store = new Store(FLAT, "a", "b");
        store.write("a", customers(new Random(Subject.seedFor("repair newcomer"))));
        store.settle(() -> {
            store.sync("b", "a");
            store.sync("a", "b");
        });
        store.outdatedKeys("keys that a replica lacks after the syncs, of " + CUSTOMERS)
                .demandNone();
    }

    /** A correct class sends one bucket, which holds 1 to 7 of these keys, and one entry back. */
    @Example
    @Check(rules = {})
    void aSyncDoesNotSendTheWholeStore() {
        Random random = new Random(Subject.seedFor("repair cost"));
        Store store = new Store(FLAT, "a", "b");
        store.write("a", customers(random));
        store.sync("a", "b");
        store.complete("b");
        store.write("b", Map.of("customer" + (1 + random.nextInt(CUSTOMERS)), value(2, 0)));
        Measurement.of("entries that a sync sends if 1 of " + CUSTOMERS + " keys differs", store.sync("a", "b"))
                .demandAtMost(CUSTOMERS / 2, "2 to 8");
    }

    /** In random order, each with a value of its own. */
    private static Map<String, Entry> customers(Random random) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        shuffled(IntStream.rangeClosed(1, CUSTOMERS).boxed().toList(), random)
                .forEach(number -> entries.put("customer" + number, value(1, number)));
        return entries;
    }

    private static Map<String, Entry> each(Entry entry, List<String> keys) {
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
