package gossipkit.tests.repair;

import static gossipkit.tests.Demands.demandEqual;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.repair.harness.History;
import gossipkit.tests.repair.harness.Replicas;
import gossipkit.tests.repair.harness.Step;
import gossipkit.tests.repair.harness.Step.Action;
import gossipkit.tests.repair.harness.Tree;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 4: both replicas get what they lack. */
@Checks(value = "exchange", builtIn = true)
public class ExchangeChecks {

    private static final RepairConfig CONFIG = RepairConfig.defaults();
    private static final Bytes ONE = Bytes.of((byte) 1);
    private static final Bytes TWO = Bytes.of((byte) 2);

    /** Eve was deleted while b was away. Leo is in her bucket: how many branches a sync follows is for tasks 3 and 5. */
    @Example
    @Check(rules = "C1")
    void bothHoldTheWinnersAfterOneSync() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "eve", Entry.deleted(2));
        replicas.put("a", "leo", Entry.of(1, ONE));
        replicas.put("b", "eve", Entry.of(1, ONE));
        replicas.put("b", "leo", Entry.of(2, TWO));
        demandRepairedByOneSync(replicas);
    }

    private static void demandRepairedByOneSync(Replicas replicas) {
        Map<String, Entry> merge = Tree.merged(replicas.entries("a"), replicas.entries("b"));
        replicas.syncUndisturbed("a", "b");
        replicas.demandRepaired("C1", "after one sync", merge, "a", "b");
    }

    @Example
    @Check(rules = "S3")
    void aBucketThatDiffersIsShownWhole() {
        Replicas replicas = Replicas.begin(CONFIG, "S3");
        replicas.put("a", "eve", Entry.of(2, TWO));
        replicas.put("a", "leo", Entry.of(1, ONE));
        replicas.put("b", "ann", Entry.of(1, ONE));
        replicas.put("b", "eve", Entry.of(1, ONE));
        replicas.put("b", "leo", Entry.of(1, ONE));
        replicas.syncUndisturbed("a", "b");
    }

    @Example
    @Check(rules = "S3")
    void anEmptyBucketIsNamedToo() {
        Replicas replicas = Replicas.begin(CONFIG, "S3");
        replicas.put("a", "ann", Entry.of(1, ONE));
        replicas.put("b", "bob", Entry.of(1, ONE));
        replicas.syncUndisturbed("a", "b");
    }

    @Example
    @Check(rules = {"S5", "C1"})
    void theOtherOneIsRepairedToo() {
        Symptoms.demandBothSidesAreRepaired();
        Replicas replicas = Replicas.begin(CONFIG);
        Map<String, Entry> eve = Map.of("eve", Entry.of(1, ONE));
        Map<String, Entry> leo = Map.of("leo", Entry.of(1, ONE));
        replicas.putAll("a", eve);
        replicas.putAll("b", leo);
        replicas.syncUndisturbed("a", "b");
        replicas.demandRepaired("C1", "after one sync", Tree.merged(eve, leo), "a", "b");
    }

    @Example
    @Check(rules = "S5")
    void onlyWhatIsLackingComesBack() {
        Replicas replicas = Replicas.begin(CONFIG.withDepth(1), "S5");
        replicas.put("a", "bob", Entry.of(1, ONE));
        replicas.put("a", "eve", Entry.of(2, TWO));
        replicas.put("a", "leo", Entry.of(1, ONE));
        replicas.put("b", "bob", Entry.of(2, TWO));
        replicas.put("b", "eve", Entry.of(1, ONE));
        replicas.put("b", "leo", Entry.of(1, ONE));
        replicas.syncUndisturbed("a", "b");
    }

    @Example
    @Check(rules = "S6")
    void entriesAreTakenAndNotAnswered() {
        Replicas replicas = Replicas.begin(CONFIG, "S6");
        replicas.put("a", "eve", Entry.of(1, ONE));
        replicas.tell("b", "a", new Entries(Map.of("leo", Entry.of(1, ONE))));
        Map<String, Entry> both = Map.of("eve", Entry.of(1, ONE), "leo", Entry.of(1, ONE));
        demandEqual("S6.merged", "entries() of a", both, replicas.entries("a"));
    }

    @Example
    @Check(rules = {"S5", "S6"})
    void whatIsOlderReplacesNothing() {
        Replicas replicas = Replicas.begin(CONFIG, "S5", "S6");
        Map<String, Entry> old = Map.of("ann", Entry.of(1, ONE));
        replicas.put("a", "ann", Entry.deleted(2));
        replicas.tell("b", "a", new Buckets(Set.of(Tree.bucketOf("ann", CONFIG.depth())), old));
        replicas.tell("b", "a", new Entries(old));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"S3", "S5", "S6"})
    void anyHistory(@ForAll("histories") List<Step> steps) {
        History.demand(4, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.runs(10, List.of("a", "b"), Action.PUT, Action.SHOW, Action.GIVE, Action.WHOLE_SYNC);
    }
}
