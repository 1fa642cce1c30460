package gossipkit.tests.repair;

import static gossipkit.tests.CarelessCaller.tryToEmpty;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.Replica;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Contrast;
import gossipkit.tests.Scripts;
import gossipkit.tests.Subject;
import gossipkit.tests.repair.harness.Clauses;
import gossipkit.tests.repair.harness.History;
import gossipkit.tests.repair.harness.Replicas;
import gossipkit.tests.repair.harness.Step;
import gossipkit.tests.repair.harness.Step.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 1: what a replica holds. */
@Checks(value = "store", builtIn = true)
public class StoreChecks {

    private static final RepairConfig CONFIG = RepairConfig.defaults();
    private static final Bytes ONE = Bytes.of((byte) 1);
    private static final Bytes TWO = Bytes.of((byte) 2);

    @Example
    @Check(rules = "M1")
    void theNewestOfSeveralPutsIsHeld() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", Entry.of(1, ONE));
        replicas.put("a", "ann", Entry.of(3, TWO));
        replicas.put("a", "ann", Entry.of(2, ONE));
        demandHeld(replicas, Map.of("ann", Entry.of(3, TWO)));
    }

    @Example
    @Check(rules = {"M1", "M2"})
    void aDeletionIsKept() {
        Symptoms.demandDeletionsAreKept();
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", Entry.of(1, ONE));
        demandHeld(replicas, Map.of("ann", Entry.of(1, ONE)));
        replicas.put("a", "ann", Entry.deleted(2));
        demandHeld(replicas, Map.of("ann", Entry.deleted(2)));
    }

    @Example
    @Check(rules = "M2")
    void theDeletionOfAnUnknownKeyIsKept() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", Entry.deleted(2));
        demandHeld(replicas, Map.of("ann", Entry.deleted(2)));
        replicas.put("a", "ann", Entry.of(1, ONE));
        demandHeld(replicas, Map.of("ann", Entry.deleted(2)));
    }

    @Example
    @Check(rules = "M3")
    void entriesAreSortedByKey() {
        Replicas replicas = Replicas.begin(CONFIG);
        // UTF-8 would put the last two the other way round.
        List<String> sorted = List.of("", "10", "9", "Zoe", "ann", "ann ", "bob", "\u00e9va", "\ud83d\ude00", "\uff5e");
        List<String> shuffled = new ArrayList<>(sorted.subList(5, sorted.size()));
        shuffled.addAll(sorted.subList(0, 5));
        shuffled.forEach(key -> replicas.put("a", key, Entry.of(1, ONE)));
        demandEqual(
                "M3",
                "keys of entries()",
                sorted,
                List.copyOf(replicas.replica("a").entries().keySet()));
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", Entry.of(1, ONE));
        Replica a = replicas.replica("a");
        demandRefused("new MerkleReplica(null)", () -> Subject.make(Replica.class, (Object) null));
        demandRefused("put(null, 01@1)", () -> a.put(null, Entry.of(1, ONE)));
        demandRefused("put(\"bob\", null)", () -> a.put("bob", null));
        demandHeld("R1", replicas, Map.of("ann", Entry.of(1, ONE)));
    }

    @Example
    @Check(rules = "R2")
    void whatWasReturnedLeadsALifeOfItsOwn() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", Entry.of(1, ONE));
        Map<String, Entry> returned = replicas.replica("a").entries();
        replicas.put("a", "bob", Entry.of(1, ONE));
        replicas.entries("a");
        demandEqual("R2", "what entries() returned before bob was put", Map.of("ann", Entry.of(1, ONE)), returned);
        tryToEmpty(replicas.replica("a").entries());
        demandHeld("R2", replicas, Map.of("ann", Entry.of(1, ONE), "bob", Entry.of(1, ONE)));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"M1", "M2", "M3"})
    void anyPuts(@ForAll("puts") List<Step> steps) {
        History.demand(1, steps);
    }

    @Provide
    Arbitrary<List<Step>> puts() {
        return Step.runs(20, List.of("a"), Action.PUT);
    }

    private static void demandHeld(Replicas replicas, Map<String, Entry> expected) {
        Map<String, Entry> found = replicas.entries("a");
        if (!expected.equals(found)) {
            throw Contrast.broken(Clauses.ofHeld(expected, found), "entries()", new TreeMap<>(expected), found);
        }
    }

    private static void demandHeld(String rule, Replicas replicas, Map<String, Entry> expected) {
        demandEqual(rule, "entries()", new TreeMap<>(expected), replicas.entries("a"));
    }
}
