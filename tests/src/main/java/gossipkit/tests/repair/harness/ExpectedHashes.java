package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks the Merkle tree hashes of one "repair" run. How a bucket (leaf) is hashed is unspecified. But for each node,
 * equal entries must have equal hashes, and different entries different ones, in all replicas at all times (T2 to T4).
 */
final class ExpectedHashes {

    private static final int ROOTS_TASK = 2;
    private static final int DESCENT_TASK = 3;
    private static final int FAULTS_TASK = 6;
    private static final int HASH_BYTES = 32;

    private final RepairConfig config;
    private final Referee referee;
    private final Map<String, List<Told>> byNode = new HashMap<>();

    /**
     * A hash that a replica has returned or sent.
     *
     * @param below the entries that the replica held under the node
     * @param joined whether the model computed the hash from the hashes of the children, by rule T3
     */
    record Told(String replica, Bytes hash, Map<String, Entry> below, boolean joined) {}

    ExpectedHashes(RepairConfig config, Referee referee) {
        this.config = config;
        this.referee = referee;
    }

    /** Returns the latest hash of the node from any replica, among those of the length that a message needs. */
    Optional<Told> last(String path) {
        return byNode.getOrDefault(path, List.of()).stream()
                .filter(told -> told.hash().size() == HASH_BYTES)
                .reduce((earlier, later) -> later);
    }

    /** Checks a root hash. {@code repaired} says whether a message, not a put, made the replica's last change. */
    void root(String replica, Bytes hash, Map<String, Entry> held, boolean repaired) {
        Told told = new Told(replica, hash, new TreeMap<>(held), false);
        recordAndFindConflict(Tree.ROOT, told).ifPresent(earlier -> {
            if (earlier.joined()) {
                referee.stop(DESCENT_TASK, broken("T3", Tree.ROOT, told, earlier));
            }
            boolean stale = earlier.replica().equals(replica)
                    && earlier.hash().equals(hash)
                    && Collisions.isStale(config, held, hash);
            String clause = earlier.hash().equals(hash)
                    ? Clauses.ofCollision(earlier.below(), held)
                    : "T2.same-entries-same-hash";
            String ifStale = repaired ? "T4.after-a-message" : "T4.after-a-put";
            referee.stop(
                    stale && repaired ? FAULTS_TASK : ROOTS_TASK,
                    broken(stale ? ifStale : clause, Tree.ROOT, earlier, told));
        });
    }

    /** Checks the hashes in a message, and the parent hashes that follow from them. */
    void sent(Letter letter) {
        if (!(letter.message() instanceof Hashes message) || message.hashes().isEmpty()) {
            return;
        }
        Map<String, Bytes> hashes = message.hashes();
        int length = hashes.keySet().iterator().next().length();
        Map<String, Map<String, Entry>> below = byPath(letter.held(), length);
        hashes.forEach((path, hash) ->
                check("S2", path, new Told(letter.from(), hash, below.getOrDefault(path, Map.of()), false)));
        if (length > 0) {
            Map<String, Map<String, Entry>> belowParents = byPath(letter.held(), length - 1);
            for (String parent : Tree.parentsOf(hashes.keySet())) {
                Bytes joined = Tree.sha256(Tree.childrenOf(parent).stream()
                        .map(child -> hashes.getOrDefault(child, Bytes.of()))
                        .toArray(Bytes[]::new));
                check("T3", parent, new Told(letter.from(), joined, belowParents.getOrDefault(parent, Map.of()), true));
            }
        }
    }

    private static Map<String, Map<String, Entry>> byPath(Map<String, Entry> held, int length) {
        Map<String, Map<String, Entry>> below = new HashMap<>();
        held.forEach((key, entry) -> below.computeIfAbsent(Tree.bucketOf(key, length), first -> new TreeMap<>())
                .put(key, entry));
        return below;
    }

    /** Checks a node's hash. If the conflict involves an empty node, the keys are in the wrong bucket (T1). */
    private void check(String rule, String path, Told told) {
        recordAndFindConflict(path, told).ifPresent(earlier -> {
            boolean misplaced = rule.equals("S2")
                    && (earlier.below().isEmpty() || told.below().isEmpty());
            referee.stop(
                    DESCENT_TASK,
                    broken(misplaced ? "T1" : rule.equals("S2") ? "S2.own-hashes" : rule, path, earlier, told));
        });
    }

    /** Returns the node's latest hash that conflicts: equal for other entries, or different for the same entries. */
    private Optional<Told> recordAndFindConflict(String path, Told told) {
        List<Told> all = byNode.computeIfAbsent(path, first -> new ArrayList<>());
        Told conflict = null;
        for (Told earlier : all) {
            if (earlier.hash().equals(told.hash()) != earlier.below().equals(told.below())) {
                conflict = earlier;
            }
        }
        all.remove(told);
        all.add(told);
        return Optional.ofNullable(conflict);
    }

    private static RuleBroken broken(String rule, String path, Told earlier, Told told) {
        boolean same = earlier.below().equals(told.below());
        String node = (path.isEmpty() ? "the root" : "node " + path) + " of " + told.replica();
        String expected = same
                ? "the hash that " + earlier.replica() + " had for the same entries, " + earlier.hash()
                : "another hash than " + earlier.replica() + " had for " + Words.apart(earlier.below(), told.below());
        String found = same ? told.hash().toString() : "the same for " + Words.apart(told.below(), earlier.below());
        return new RuleBroken(
                rule, node + ": " + expected, (rule.equals("T3") ? "from its children's hashes, " : "") + found);
    }
}
