package gossipkit.tests.repair;

import static gossipkit.tests.CarelessCaller.tryToEmpty;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandRefused;
import static gossipkit.tests.repair.harness.Demands.demandMessages;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairAction;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.repair.Replica;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.Trial;
import gossipkit.tests.repair.harness.History;
import gossipkit.tests.repair.harness.Letter;
import gossipkit.tests.repair.harness.Replicas;
import gossipkit.tests.repair.harness.Step;
import gossipkit.tests.repair.harness.Step.Action;
import gossipkit.tests.repair.harness.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Task 6: messages get lost, come twice, and belong to several syncs at once. */
@Checks(value = "faults", builtIn = true)
public class FaultsChecks {

    private static final RepairConfig CONFIG = RepairConfig.defaults();
    private static final Bytes ONE = Bytes.of((byte) 1);
    private static final Bytes TWO = Bytes.of((byte) 2);

    @Property(tries = 5)
    @Check(rules = "C3")
    void aSyncMakesUpForALostMessage(@ForAll @IntRange(max = 4) int lost) {
        Replicas replicas = twoThatDiffer();
        List<Letter> letters = new ArrayList<>(replicas.sync("a", "b"));
        for (int next = 0; next < lost && next < letters.size(); next++) {
            letters.addAll(replicas.deliver(letters.get(next)));
        }
        letters.stream().skip(lost).forEach(replicas::lose);
        demandRepairedByNextSyncs(replicas, "a", "b");
    }

    private static Replicas twoThatDiffer(String... rules) {
        Replicas replicas = Replicas.begin(CONFIG, rules);
        replicas.put("a", "eve", Entry.of(1, ONE));
        replicas.put("b", "leo", Entry.of(1, TWO));
        return replicas;
    }

    private static void demandRepairedByNextSyncs(Replicas replicas, String one, String other) {
        Map<String, Entry> merge = Tree.merged(replicas.entries(one), replicas.entries(other));
        for (int syncs = replicas.syncsNeeded(one, other); syncs > 0; syncs--) {
            replicas.syncUndisturbed(one, other);
        }
        replicas.demandRepaired("C3", "after a sync that nothing disturbs", merge, one, other);
    }

    @Example
    @Check(rules = "S7")
    void whereNothingDiffersNothingIsAnswered() {
        Replicas replicas = Replicas.begin(CONFIG, "S7");
        replicas.put("a", "eve", Entry.of(1, ONE));
        replicas.syncUndisturbed("a", "b");
        replicas.syncUndisturbed("a", "b");
        replicas.tell("b", "a", new Buckets(Set.of(Tree.bucketOf("leo", CONFIG.depth())), replicas.entries("a")));
    }

    @Example
    @Check(rules = {"T4", "C3"})
    void aRepairChangesTheRoot() {
        Replicas replicas = twoThatDiffer();
        // Asked for, so that a replica that keeps its root has one to keep.
        replicas.root("a");
        replicas.root("b");
        demandRepairedByNextSyncs(replicas, "a", "b");
        replicas.putAll("c", replicas.entries("a"));
        Bytes root = replicas.root("c");
        for (String repaired : List.of("a", "b")) {
            demandEqual(
                    "T4.after-a-message",
                    "the root of " + repaired + ", which holds the same as c",
                    root,
                    replicas.root(repaired));
        }
    }

    @Example
    @Check(rules = {"S7", "S8"})
    void severalSyncsRunAtOnce() {
        Replicas replicas = twoThatDiffer("S7");
        replicas.put("c", "ann", Entry.of(1, ONE));
        List<Letter> letters = new ArrayList<>();
        for (String[] pair : new String[][] {{"a", "b"}, {"a", "c"}, {"b", "a"}, {"a", "b"}}) {
            List<Letter> sent = replicas.sync(pair[0], pair[1]);
            demandEqual("S1", "messages that begin a sync of " + pair[0] + " with " + pair[1], 1, sent.size());
            letters.addAll(sent);
        }
        for (Letter root : letters) {
            demandEqual(
                    "S8",
                    "number of answers of " + root.to() + " to a root that differs",
                    1,
                    replicas.deliver(root).size());
        }
    }

    @Example
    @Check(rules = "S8")
    void theSameMessageGetsTheSameAnswer() {
        Replicas replicas = twoThatDiffer();
        for (Letter letter : replicas.syncUndisturbed("a", "b")) {
            RepairMessage message = letter.message();
            List<RepairMessage> first = Letter.messages(replicas.tell(letter.from(), letter.to(), message));
            List<Letter> again = replicas.tell(letter.from(), letter.to(), message);
            demandMessages("S8", "answer to the same message once more", first, again);
            demandMessages("S8", "answer to the same from c", first, replicas.tell("c", letter.to(), message));
        }
    }

    @Example
    @Check(rules = "R1")
    void whateverComesNothingIsThrown() {
        Replicas replicas = twoThatDiffer();
        Map<String, Entry> held = replicas.entries("a");
        Replica a = replicas.replica("a");
        Address peer = new Address("b", 7000);
        demandRefused("sync(null)", () -> a.sync(null));
        demandRefused(
                "handleMessage(null, Entries)",
                () -> a.handleMessage(null, new Entries(Map.of("ann", Entry.deleted(1)))));
        demandRefused("handleMessage(b, null)", () -> a.handleMessage(peer, null));
        for (RepairMessage empty :
                List.of(new Hashes(Map.of()), new Buckets(Set.of(), Map.of()), new Entries(Map.of()))) {
            demandEqual(
                    "S7.silent-if-nothing-lacks",
                    "answer to an empty " + empty.getClass().getSimpleName(),
                    List.of(),
                    a.handleMessage(peer, empty));
        }
        demandEqual("R1", "entries() as before", held, replicas.entries("a"));
    }

    @Example
    @Check(rules = "R2")
    void anAnswerLeadsALifeOfItsOwn() {
        Replicas replicas = twoThatDiffer();
        replicas.sync("a", "b");
        Replica a = replicas.replica("a");
        Address b = new Address("b", 7000);
        List<RepairAction> first = a.sync(b);
        List<RepairAction> copy = List.copyOf(first);
        a.put("ann", Entry.deleted(1));
        boolean syncsAgain = a.sync(b).size() == 1;
        demandEqual("R2", "what sync returned, after another sync", copy, first);
        tryToEmpty(a.sync(b));
        demandEqual(
                syncsAgain ? "R2" : "S1",
                "messages of the next sync",
                1,
                a.sync(b).size());
    }

    @Example
    @Check(rules = "D1")
    void equalCallsHaveEqualResults() {
        // First the choice is among buckets, then among the nodes above them.
        demandRepeatable(() -> syncs(new RepairConfig(1, 2), 30, 5));
        demandRepeatable(() -> syncs(new RepairConfig(2, 5), 14, 1));
    }

    private static void demandRepeatable(Supplier<List<List<Letter>>> run) {
        List<List<Letter>> first = run.get();
        List<List<Letter>> again = run.get();
        for (int i = 0; i < first.size(); i++) {
            demandMessages(
                    "D1", "messages of a sync, as in the run before", Letter.messages(first.get(i)), again.get(i));
        }
    }

    /** Each answer has more nodes to choose from than it may go into. The choice is free, but no matter of luck. */
    private static List<List<Letter>> syncs(RepairConfig config, int keys, int syncs) {
        Replicas replicas = Replicas.begin(config);
        IntStream.rangeClosed(1, keys).forEach(i -> replicas.put("a", "customer" + i, Entry.of(1, ONE)));
        return Stream.generate(() -> replicas.syncUndisturbed("a", "b"))
                .limit(syncs)
                .toList();
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"T4", "S7"})
    void anyHistory(@ForAll("histories") List<Step> steps) {
        History.demand(6, steps);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return Step.runs(
                20, List.of("a", "b", "c"), Action.PUT, Action.SYNC, Action.DELIVER, Action.REPEAT, Action.LOSE);
    }

    @Property(tries = Trial.CARELESS_TRIES)
    @Check(rules = {"R1", "R2"})
    void anyCarelessCaller(@ForAll("mixed") List<Step> steps) {
        History.trial(6, steps).demandRobustness();
    }

    @Provide
    Arbitrary<List<Step>> mixed() {
        return Step.mixed();
    }
}
