package gossipkit.tests.repair;

import static gossipkit.tests.Demands.demandNoSymptom;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.tests.SymptomSearch;
import gossipkit.tests.protocol.Guard;
import gossipkit.tests.repair.harness.Store;
import gossipkit.tests.repair.harness.Tree;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Tests replicas for the classic mistakes C and D of the lab "repair". {@link RootsChecks} covers A and B. */
final class Symptoms {

    /** Both senders of the Buckets message: the replica that begins a sync at odd tree depths, else its peer. */
    private static final List<RepairConfig> CONFIGS =
            List.of(RepairConfig.defaults(), RepairConfig.defaults().withDepth(1));

    private static final Entry OLD = Entry.of(1, Bytes.of((byte) 1));
    private static final Entry NEW = Entry.of(2, Bytes.of((byte) 2));
    private static final Entry DELETED = Entry.deleted(2);

    /** Both replicas hold the common entries. Each also gets the entry {@code news} under a key of its own. */
    private record Difference(Map<String, Entry> common, Entry news, String keyOfA, String keyOfB) {

        Difference mirrored() {
            return new Difference(common, news, keyOfB, keyOfA);
        }

        /** The replicas that still lack something after one sync. */
        List<String> outdatedAfterSync(RepairConfig config) {
            Store store = new Store(config, "a", "b");
            store.write("a", Tree.merged(common, Map.of(keyOfA, news)));
            store.write("b", Tree.merged(common, Map.of(keyOfB, news)));
            store.sync("a", "b");
            return store.outdatedReplicas();
        }
    }

    /** The keys eve and leo share a bucket. The keys ann and bob have one each. */
    private static final List<Difference> DIFFERENCES = List.of(
            new Difference(Map.of(), NEW, "eve", "leo"),
            new Difference(Map.of(), NEW, "ann", "bob"),
            new Difference(Map.of("ann", OLD, "bob", OLD), NEW, "ann", "bob"),
            new Difference(Map.of("eve", OLD, "leo", OLD), DELETED, "eve", "leo"));

    private Symptoms() {}

    /** Mistake C: a sync repairs only one side. It counts only if the same replica lags when the keys are swapped. */
    static void demandBothSidesAreRepaired() {
        for (RepairConfig config : CONFIGS) {
            for (Difference difference : DIFFERENCES) {
                List<String> behind = difference.mirrored().outdatedAfterSync(config);
                demandNoSymptom(
                        "S5.both-sides",
                        behind.size() == 1 && behind.equals(difference.outdatedAfterSync(config)),
                        "after one sync, a and b hold the newest entries of " + difference.keyOfA() + " and "
                                + difference.keyOfB(),
                        String.join(", ", behind) + " does not");
            }
        }
    }

    /** Mistake D: a deletion removes the key. Tests each way in which a deletion arrives or may be dropped later. */
    static void demandDeletionsAreKept() {
        BiConsumer<Store, Entry> atA = (store, entry) -> store.write("a", Map.of("eve", entry));
        BiConsumer<Store, Entry> atB = (store, entry) -> store.write("b", Map.of("eve", entry));
        BiConsumer<Store, Entry> muchLater =
                (store, entry) -> store.write("a", Map.of("bob", Entry.deleted(1_000_000)));
        BiConsumer<Store, Entry> syncOfA = (store, entry) -> store.sync("a", "b");
        BiConsumer<Store, Entry> syncOfB = (store, entry) -> store.sync("b", "a");
        List<BiConsumer<Store, Entry>> ways = List.of(
                atA,
                atA.andThen(atA).andThen(muchLater),
                atB.andThen(syncOfA),
                atB.andThen(syncOfB),
                atA.andThen(syncOfA).andThen(syncOfB),
                atA.andThen(syncOfB).andThen(syncOfA));
        SymptomSearch.inEach(ways, way -> demandKept(Map.of("eve", OLD), way));
        SymptomSearch.inEach(
                List.of(Map.<String, Entry>of(), Map.of("eve", OLD, "leo", OLD)), before -> demandKept(before, atA));
    }

    /** Fails only if a value survives the same calls, because otherwise the subject has a different bug. */
    private static void demandKept(Map<String, Entry> before, BiConsumer<Store, Entry> way) {
        if (!heldAfter(before, way, DELETED).containsKey("eve")
                && heldAfter(before, way, NEW).containsKey("eve")) {
            // Plays the failing run again, because a report shows the latest run.
            Map<String, Entry> held = heldAfter(before, way, DELETED);
            demandNoSymptom("M2.a-deletion-is-kept", !held.containsKey("eve"), "eve=deleted@2 in entries() of a", held);
        }
    }

    private static Map<String, Entry> heldAfter(Map<String, Entry> before, BiConsumer<Store, Entry> way, Entry entry) {
        return Guard.call("a", "a put or a sync", () -> {
            Store store = new Store(RepairConfig.defaults().withDepth(1), "a", "b");
            before.forEach((key, held) -> store.write("a", Map.of(key, held)));
            way.accept(store, entry);
            return store.entries("a");
        });
    }
}
