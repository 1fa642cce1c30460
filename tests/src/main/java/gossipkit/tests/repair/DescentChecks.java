package gossipkit.tests.repair;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.repair.harness.Demands.demandMessages;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Scripts;
import gossipkit.tests.repair.harness.History;
import gossipkit.tests.repair.harness.Letter;
import gossipkit.tests.repair.harness.Replicas;
import gossipkit.tests.repair.harness.Step;
import gossipkit.tests.repair.harness.Step.Action;
import gossipkit.tests.repair.harness.Tree;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 3: from the root down to the buckets that differ. */
@Checks(value = "descent", builtIn = true)
public class DescentChecks {

    private static final RepairConfig CONFIG = RepairConfig.defaults();
    private static final Entry ENTRY = Entry.of(1, Bytes.of((byte) 1));
    private static final Bytes OTHER_HASH = Tree.sha256(Bytes.utf8("something else"));

    @Example
    @Check(rules = {"S1", "S2"})
    void anotherRootIsAnsweredByTheHashesOfItsChildren() {
        Replicas replicas = Replicas.begin(CONFIG, "S2");
        replicas.put("a", "ann", ENTRY);
        replicas.put("b", "bob", ENTRY);
        Letter root = demandRootOnly(replicas, "a", "b");
        replicas.deliver(root);
    }

    @Example
    @Check(rules = "S1")
    void everySyncBeginsWithTheRoot() {
        Replicas replicas = Replicas.begin(CONFIG);
        demandRootOnly(replicas, "a", "b");
        replicas.put("a", "ann", ENTRY);
        demandRootOnly(replicas, "a", "b");
        demandRootOnly(replicas, "a", "b");
        demandRootOnly(replicas, "a", "c");
    }

    /** The only letter that a sync sends. */
    private static Letter demandRootOnly(Replicas replicas, String from, String to) {
        Map<String, Bytes> root = Map.of(Tree.ROOT, replicas.root(from));
        List<Letter> letters = replicas.sync(from, to);
        demandEqual(
                "T2", "bytes in root()", OTHER_HASH.size(), root.get(Tree.ROOT).size());
        demandMessages("S1", "what sync sends", List.of(new Hashes(root)), letters);
        demandEqual("S1", "receiver", to, letters.get(0).to());
        return letters.get(0);
    }

    @Example
    @Check(rules = "T3")
    void aHashIsThatOfTheChildrensHashes() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "eve", ENTRY);
        replicas.put("a", "ida", Entry.deleted(2));
        demandMadeOfChildren(Tree.ROOT, replicas.root("a"), replicas);
    }

    /** Goes on with an empty node, and with the way to eve. */
    private static void demandMadeOfChildren(String path, Bytes hash, Replicas replicas) {
        Map<String, Bytes> children = childrenOf(path, replicas);
        Bytes joined = Tree.sha256(children.values().toArray(Bytes[]::new));
        demandEqual(
                "T3",
                "as the hash of " + (path.isEmpty() ? "the root" : "node " + path)
                        + ", the SHA-256 of its children's hashes",
                joined,
                hash);
        String towardsEve = Tree.bucketOf("eve", path.length() + 1);
        if (towardsEve.length() < CONFIG.depth()) {
            demandMadeOfChildren(path + "0", children.get(path + "0"), replicas);
            demandMadeOfChildren(towardsEve, children.get(towardsEve), replicas);
        }
    }

    /** A replica tells the hashes of a node's children to everybody who has another hash for that node. */
    private static Map<String, Bytes> childrenOf(String path, Replicas replicas) {
        List<Letter> answer = replicas.tell("b", "a", new Hashes(Map.of(path, OTHER_HASH)));
        if (answer.size() == 1
                && answer.get(0).message() instanceof Hashes hashes
                && hashes.hashes().size() == 16) {
            return hashes.hashes();
        }
        String node = path.isEmpty() ? "the root" : path;
        throw new RuleBroken(
                answer.isEmpty() ? "S2.all-that-differs" : "S2.all-16-children",
                "Hashes of the 16 children of " + node,
                answer.isEmpty() ? "no message" : answer.toString());
    }

    @Example
    @Check(rules = "T1")
    void aKeyLiesWhereItsHashSays() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", ENTRY);
        for (String key : List.of("bob", "ida", "\u00e9va", "")) {
            Map<String, Bytes> before = childrenOf(Tree.ROOT, replicas);
            replicas.put("a", key, ENTRY);
            Map<String, Bytes> after = new TreeMap<>(childrenOf(Tree.ROOT, replicas));
            after.entrySet().removeIf(hash -> hash.getValue().equals(before.get(hash.getKey())));
            Set<String> expected = Set.of(Tree.bucketOf(key, 1));
            demandEqual(
                    "T1",
                    "children of the root whose hash changes with the put of '" + key + "'",
                    expected,
                    after.keySet());
        }
    }

    @Example
    @Check(rules = "S2")
    void allNodesThatDifferAreGoneInto() {
        Replicas replicas = Replicas.begin(CONFIG, "S2");
        replicas.put("a", "ann", ENTRY);
        replicas.put("a", "bob", ENTRY);
        replicas.put("b", "ida", ENTRY);
        replicas.sync("a", "b").forEach(root -> replicas.deliver(root).forEach(replicas::deliver));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"T1", "T3", "S1", "S2"})
    void anyHistory(@ForAll("histories") List<Step> steps) {
        History.demand(3, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.runs(10, List.of("a", "b"), Action.PUT, Action.SYNC, Action.DELIVER);
    }
}
