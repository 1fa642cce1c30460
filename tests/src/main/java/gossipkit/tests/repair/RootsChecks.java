package gossipkit.tests.repair;

import static gossipkit.tests.Demands.demandEqual;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Scripts;
import gossipkit.tests.repair.harness.Clauses;
import gossipkit.tests.repair.harness.Collisions;
import gossipkit.tests.repair.harness.History;
import gossipkit.tests.repair.harness.Pairs;
import gossipkit.tests.repair.harness.Pairs.Pair;
import gossipkit.tests.repair.harness.Replicas;
import gossipkit.tests.repair.harness.Step;
import gossipkit.tests.repair.harness.Step.Action;
import gossipkit.tests.repair.harness.Tree;
import gossipkit.tests.repair.harness.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 2: one hash tells whether two replicas hold the same. */
@Checks(value = "roots", builtIn = true)
public class RootsChecks {

    private static final RepairConfig CONFIG = RepairConfig.defaults().withDepth(1);
    private static final Bytes ONE = Bytes.of((byte) 1);
    private static final Bytes TWO = Bytes.of((byte) 2);

    @Example
    @Check(rules = "T2")
    void equalContentsHaveEqualRootsAndOthersDoNot() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "eve", Entry.of(1, ONE));
        replicas.put("a", "leo", Entry.of(1, TWO));
        replicas.put("b", "leo", Entry.of(1, TWO));
        replicas.put("b", "eve", Entry.of(1, ONE));
        demandEqual(
                "T2.same-entries-same-hash", "the root of b to be that of a", replicas.root("a"), replicas.root("b"));
        replicas.put("b", "eve", Entry.of(2, TWO));
        demandOtherRoots(replicas);
    }

    @Example
    @Check(rules = {"T2", "T4"})
    void aNewValueChangesTheRoot() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", Entry.of(1, ONE));
        replicas.put("b", "bob", Entry.of(1, ONE));
        demandOtherRoots(replicas);
        for (RepairConfig config : List.of(CONFIG, RepairConfig.defaults())) {
            demandValueCounts(config, Map.of(), "eve");
            List.of("eve", "leo")
                    .forEach(key ->
                            demandValueCounts(config, Map.of("eve", Entry.of(1, ONE), "leo", Entry.of(1, ONE)), key));
        }
    }

    /** Classic mistake A, if the key counts although its value does not. */
    private static void demandValueCounts(RepairConfig config, Map<String, Entry> bucket, String key) {
        Map<String, Entry> older = Tree.merged(bucket, Map.of(key, Entry.of(1, ONE)));
        Replicas replicas = Replicas.begin(config);
        replicas.putAll("a", older);
        replicas.putAll("b", Tree.merged(bucket, Map.of(key, Entry.of(2, TWO))));
        try {
            demandOtherRoots(config, replicas);
        } catch (RuleBroken broken) {
            throw Collisions.seesKey(config, older, key) ? broken.asSymptom() : broken;
        }
    }

    @Example
    @Check(rules = {"T2", "T4"})
    void theEndOfAFieldCounts() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", Entry.of(1, ONE));
        replicas.put("b", "bob", Entry.of(2, TWO));
        demandOtherRoots(replicas);
        List<Pair> pairs = new ArrayList<>(Pairs.runningTogether());
        pairs.addAll(Pairs.withBytesInside());
        demandNoRunningTogether(pairs).forEach(RootsChecks::demandToldApart);
    }

    @Example
    @Check(rules = "T2")
    void aDeletionIsNoEmptyValue() {
        demandToldApart(new Pair(Map.of("ann", Entry.deleted(1)), Map.of("ann", Entry.of(1, Bytes.of()))));
    }

    @Example
    @Check(rules = "T2")
    void everyPartOfAnEntryCounts() {
        List<Pair> colliding = demandNoRunningTogether(Pairs.runningTogetherInPart());
        Pairs.changedInOnePart().forEach(RootsChecks::demandToldApart);
        colliding.forEach(RootsChecks::demandToldApart);
    }

    @Example
    @Check(rules = "T2")
    void everyEntryCountsInItsPlace() {
        Pairs.changingPlaces().forEach(RootsChecks::demandToldApart);
    }

    @Example
    @Check(rules = "T2")
    void aKeyMayHoldWhatLooksLikeAnEntry() {
        Pairs.withSeparatorsInside().forEach(RootsChecks::demandToldApart);
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"T2", "T4"})
    void anyPutsAtTwoReplicas(@ForAll("puts") List<Step> steps) {
        History.demand(2, steps);
    }

    @Provide
    Arbitrary<List<Step>> puts() {
        return Step.runs(12, List.of("a", "b"), Action.PUT);
    }

    /** Looks for the classic mistake, and returns the pairs that have one root for another reason. */
    private static List<Pair> demandNoRunningTogether(List<Pair> pairs) {
        List<Pair> colliding = new ArrayList<>();
        for (Pair pair : pairs) {
            try {
                demandToldApart(pair);
            } catch (RuleBroken broken) {
                if (Collisions.runsTogether(pair)) {
                    throw new RuleBroken("T2.fields-stay-apart", broken.expected(), broken.found()).asSymptom();
                }
                colliding.add(pair);
            }
        }
        return colliding;
    }

    private static void demandToldApart(Pair pair) {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.putAll("a", pair.one());
        replicas.putAll("b", pair.other());
        demandOtherRoots(replicas);
    }

    private static void demandOtherRoots(Replicas replicas) {
        demandOtherRoots(CONFIG, replicas);
    }

    private static void demandOtherRoots(RepairConfig config, Replicas replicas) {
        Bytes root = replicas.root("a");
        if (root.equals(replicas.root("b"))) {
            Map<String, Entry> mine = replicas.entries("a");
            Map<String, Entry> theirs = replicas.entries("b");
            if (mine.equals(theirs)) {
                throw new RuleBroken(
                        "M1.the-winner-is-held", "other entries after other puts", "both hold " + Words.of(mine));
            }
            throw new RuleBroken(
                    Collisions.isStale(config, theirs, root) ? "T4.after-a-put" : Clauses.ofCollision(mine, theirs),
                    "different roots for " + Words.of(mine) + " (a) and " + Words.of(theirs) + " (b)",
                    "the same root: " + root);
        }
    }
}
