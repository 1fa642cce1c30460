package gossipkit.tests.repair;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Contrast;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Task 5: what a sync costs follows from the differences, and is bounded. */
@Checks(value = "economy", builtIn = true)
public class EconomyChecks {

    private static final RepairConfig CONFIG = RepairConfig.defaults();
    private static final int MANY = 130;
    private static final int FEW = 6;
    private static final Bytes ONE = Bytes.of((byte) 1);
    private static final Bytes TWO = Bytes.of((byte) 2);

    /**
     * Only the cost counts here: task 4 judges what a sync repairs. The tree is flat, since a correct class may hash all
     * keys anew for each bucket.
     */
    @Example
    @Check(rules = {"S4", "C2"})
    void oneDifferenceAmongManyCostsOneBucket() {
        RepairConfig flat = CONFIG.withDepth(1);
        Replicas replicas = Replicas.begin(flat);
        replicas.putAll("a", customers(MANY));
        replicas.putAll("b", customers(MANY));
        replicas.put("b", "customer7", Entry.of(2, TWO));
        List<Letter> letters = replicas.syncUndisturbed("a", "b");
        demandFewMessages(replicas, flat.depth(), letters.size());
        demandCount(replicas, "S3.only-what-differs", "buckets that are sent", 1, buckets(letters));
    }

    private static void demandFewMessages(Replicas replicas, int depth, int messages) {
        if (messages > depth + 3) {
            throw replicas.explained(
                    new RuleBroken("C2", "at most " + (depth + 3) + " messages in a sync", messages + " messages"));
        }
    }

    private static void demandCount(Replicas replicas, String clause, String what, int expected, int found) {
        if (expected != found) {
            throw replicas.explained(Contrast.broken(clause, what, expected, found));
        }
    }

    private static Map<String, Entry> customers(int count) {
        return IntStream.rangeClosed(1, count)
                .boxed()
                .collect(Collectors.toMap(number -> "customer" + number, number -> Entry.of(1, ONE)));
    }

    private static int buckets(List<Letter> letters) {
        return letters.stream()
                .mapToInt(letter -> letter.message() instanceof Buckets shown
                        ? shown.buckets().size()
                        : 0)
                .sum();
    }

    @Example
    @Check(rules = "C2")
    void equalReplicasSendOneMessage() {
        Replicas replicas = Replicas.begin(CONFIG);
        replicas.put("a", "ann", Entry.of(1, ONE));
        replicas.put("b", "ann", Entry.of(1, ONE));
        demandCount(
                replicas,
                "C2",
                "messages in the sync",
                1,
                replicas.syncUndisturbed("a", "b").size());
    }

    @Example
    @Check(rules = "S4")
    void anAnswerGoesIntoNoMoreThanMaxBranches() {
        Replicas replicas = Replicas.begin(CONFIG.withMaxBranches(2), "S4");
        replicas.putAll("a", customers(FEW));
        replicas.syncUndisturbed("a", "b");
    }

    @Example
    @Check(rules = "S4")
    void onlyWhatDiffersCounts() {
        Replicas replicas = Replicas.begin(CONFIG.withMaxBranches(1));
        replicas.putAll("a", customers(FEW));
        replicas.putAll("b", customers(FEW));
        replicas.put("a", "zoe", Entry.of(1, ONE));
        Map<String, Entry> merge = replicas.entries("a");
        replicas.syncUndisturbed("a", "b");
        replicas.demandRepaired("C1", "after one sync, since one bucket differs", merge, "a", "b");
    }

    @Property(tries = 10)
    @Check(rules = {"S4", "C1", "C2"})
    void eachSyncRepairsItsShare(
            @ForAll @IntRange(min = 1, max = 15) int atOne,
            @ForAll @IntRange(max = 15) int atTheOther,
            @ForAll @IntRange(min = 1, max = 4) int maxBranches,
            @ForAll @IntRange(min = 1, max = 2) int depth) {
        RepairConfig config = new RepairConfig(depth, maxBranches);
        Replicas replicas = Replicas.begin(config, "S4");
        replicas.putAll("a", customers(atOne));
        replicas.putAll("b", customers(atTheOther));
        Map<String, Entry> merge = Tree.merged(replicas.entries("a"), replicas.entries("b"));
        int syncs = replicas.syncsNeeded("a", "b");
        for (int i = 0; i < syncs; i++) {
            demandFewMessages(
                    replicas, depth, replicas.syncUndisturbed("a", "b").size());
        }
        replicas.demandRepaired("C1", "after " + (syncs == 1 ? "one sync" : syncs + " syncs"), merge, "a", "b");
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = "S4")
    void anyHistory(@ForAll("histories") List<Step> steps) {
        History.demand(5, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.runs(10, List.of("a", "b"), Action.PUT, Action.ASK);
    }
}
