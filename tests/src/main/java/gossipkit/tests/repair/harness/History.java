package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A run of replicas with the model beside it: what they hold, their hashes, and each answer are compared. */
public final class History {

    private static final int STORE = 1;
    private static final int ROOTS = 2;
    private static final int DESCENT = 3;
    private static final int EXCHANGE = 4;

    /** Only replay tokens have this depth. Nothing asks for its root, which would cost a correct class seconds. */
    private static final int DEEPEST = 4;

    /** It stands for what an unknown replica holds, and no step puts it. */
    private static final Entry UNKNOWN = Entry.deleted(4);

    private static final Bytes WRONG = Tree.sha256(Bytes.utf8("wrong"));

    private final RepairConfig config;
    private final Referee referee;
    private final boolean withRoots;
    private final ExpectedHashes hashes;
    private final Replicas replicas;
    private final Map<String, Map<String, Entry>> held = new TreeMap<>();
    private final List<Letter> underWay = new ArrayList<>();

    /** For each replica that has changed since the model looked at it: whether a message has changed it last. */
    private final Map<String, Boolean> unseen = new LinkedHashMap<>();

    private History(RepairConfig config, Referee referee, boolean withRoots) {
        this.config = config;
        this.referee = referee;
        this.withRoots = withRoots;
        this.hashes = new ExpectedHashes(config, referee);
        this.replicas = Replicas.begin(config, referee, hashes::sent);
    }

    /** Plays the steps, and fails if the model blames that task. */
    public static void demand(int task, List<Step> steps) {
        trial(task, steps).demandTask(task);
    }

    /** The steps for a check of that task: tame ones of the first task need no hashes. */
    public static Trial trial(int task, List<Step> steps) {
        RepairConfig config = new RepairConfig(
                Step.setting(Step.Action.DEPTH, steps).orElse(1),
                Step.setting(Step.Action.BRANCHES, steps).orElse(2));
        boolean onlyPuts = steps.stream().allMatch(step -> step.action() == Step.Action.PUT);
        boolean withRoots = config.depth() < DEEPEST && (task > STORE || !onlyPuts);
        boolean large = config.depth() > 2 || steps.stream().anyMatch(step -> step.action() == Step.Action.PUT_MANY);
        return new Trial(
                List.of(steps, withRoots),
                steps.size() + (large ? Trial.LARGE : 0),
                referee -> new History(config, referee, withRoots).play(steps),
                () -> Replicas.begin(RepairConfig.defaults()).put("a", "ann", Entry.of(1, Bytes.of((byte) 1))));
    }

    private void play(List<Step> steps) {
        referee.play(steps, this::play);
        if (withRoots && config.depth() == 1 && held.containsKey("a")) {
            // How the entries came must not matter.
            Map<String, Entry> reversed = new TreeMap<>(held("a")).descendingMap();
            put("z", reversed);
            look("z");
        }
    }

    private void play(Step step) {
        String name = step.replica();
        referee.begins(DESCENT);
        switch (step.action()) {
            case PUT -> put(name, Map.of(step.key(), step.entry()));
            case PUT_MANY -> put(name, step.manyEntries());
            case SYNC -> underWay.addAll(sync(step));
            case WHOLE_SYNC -> {
                List<Letter> first = sync(step);
                during(EXCHANGE, () -> replicas.deliverAll(name, step.peer(), first))
                        .forEach(this::arrived);
            }
            case DELIVER, REPEAT, PART, LOSE -> {
                if (!underWay.isEmpty()) {
                    carry(step, step.chosenFrom(underWay));
                }
            }
            case ASK -> ask(step);
            case ASK_MANY -> askMany(step);
            case SHOW -> {
                Set<String> bucket = Set.of(Tree.bucketOf(step.key(), config.depth()));
                tell(step, new Buckets(bucket, Tree.in(bucket, config.depth(), held(step.peer()))), held(step.peer()));
            }
            case GIVE -> {
                Map<String, Entry> entries = Tree.merged(held(step.peer()), Map.of(step.key(), step.entry()));
                tell(step, new Entries(entries), entries);
            }
            default -> {
                // A setting holds from the start.
            }
        }
        if (referee.looks()) {
            List.copyOf(unseen.keySet()).forEach(this::look);
        }
    }

    private void put(String name, Map<String, Entry> entries) {
        referee.begins(STORE);
        replicas.putAll(name, entries);
        held.put(name, Tree.merged(held(name), entries));
        unseen.put(name, false);
    }

    private List<Letter> sync(Step step) {
        List<Letter> letters = replicas.sync(step.replica(), step.peer());
        if (letters.size() == 1
                && letters.get(0).to().equals(step.peer())
                && letters.get(0).message() instanceof Hashes root
                && root.hashes().keySet().equals(Set.of(Tree.ROOT))) {
            hashes.root(
                    step.replica(), root.hashes().get(Tree.ROOT), letters.get(0).held(), false);
        } else {
            String found = letters.isEmpty() ? "no message" : letters.toString();
            referee.stop(DESCENT, new RuleBroken("S1", "Hashes of the root, to " + step.peer(), found));
        }
        return letters;
    }

    private void carry(Step step, Letter letter) {
        if (step.action() == Step.Action.DELIVER || step.action() == Step.Action.LOSE) {
            underWay.remove(letter);
        }
        if (step.action() == Step.Action.LOSE) {
            replicas.lose(letter);
            return;
        }
        underWay.addAll(during(taskOf(letter.message()), () -> switch (step.action()) {
            case DELIVER -> replicas.deliver(letter);
            case PART -> replicas.deliverCopy(letter.saying(part(letter.message(), step)));
            default -> replicas.deliverCopy(letter);
        }));
        arrived(letter);
    }

    /** Of Hashes, about half of the nodes. */
    private static RepairMessage part(RepairMessage message, Step step) {
        if (!(message instanceof Hashes all)) {
            return message;
        }
        Map<String, Bytes> some = new TreeMap<>(all.hashes());
        some.keySet().removeIf(path -> Tree.bucketOf(path + step.key(), 1).compareTo("8") < 0);
        return new Hashes(some);
    }

    /** With the last hash that anybody told for the node, which may be old; or with one that is wrong in its last bit. */
    private void ask(Step step) {
        String path = Tree.bucketOf(step.key(), step.number() % (config.depth() + 1));
        Optional<ExpectedHashes.Told> last =
                hashes.last(path).filter(told -> !told.joined() || config.depth() == DEEPEST);
        if (last.isPresent() && step.content() != Step.Content.DELETED) {
            tell(step, new Hashes(Map.of(path, last.get().hash())), last.get().below());
        } else {
            byte[] wrong = last.map(ExpectedHashes.Told::hash).orElse(WRONG).toArray();
            wrong[wrong.length - 1] ^= 1;
            tell(step, new Hashes(Map.of(path, Bytes.of(wrong))), Map.of(step.key(), UNKNOWN));
        }
    }

    private void askMany(Step step) {
        Map<String, Entry> unknown = new TreeMap<>(step.manyEntries());
        unknown.replaceAll((key, entry) -> UNKNOWN);
        for (int level = 1; level <= config.depth(); level++) {
            Map<String, Bytes> wrong = new TreeMap<>();
            Tree.nodesThatDiffer(level, unknown, Map.of()).forEach(path -> wrong.put(path, WRONG));
            tell(step, new Hashes(wrong), unknown);
        }
    }

    private void tell(Step step, RepairMessage message, Map<String, Entry> heldBySender) {
        Letter letter = replicas.letter(step.peer(), step.replica(), message, heldBySender);
        underWay.addAll(during(taskOf(message), () -> replicas.deliver(letter)));
        arrived(letter);
    }

    private int taskOf(RepairMessage message) {
        boolean aboveBuckets = message instanceof Hashes some
                && some.hashes().keySet().stream().allMatch(path -> path.length() < config.depth());
        return aboveBuckets ? DESCENT : EXCHANGE;
    }

    private List<Letter> during(int playing, Supplier<List<Letter>> delivery) {
        referee.begins(playing);
        return delivery.get();
    }

    private void arrived(Letter letter) {
        if (!(letter.message() instanceof Hashes)) {
            held.put(letter.to(), Tree.merged(held(letter.to()), letter.entries()));
            unseen.put(letter.to(), true);
        }
    }

    private void look(String name) {
        boolean repaired = unseen.remove(name);
        referee.begins(STORE);
        Map<String, Entry> expected = held(name);
        replicas.show(name, () -> expected);
        Map<String, Entry> found = replicas.replica(name).entries();
        if (!expected.equals(found)) {
            String clause = Clauses.ofHeld(expected, found);
            referee.stop(
                    STORE,
                    new RuleBroken(
                            clause,
                            "entries() of " + name + ": " + Words.apart(expected, found),
                            Words.apart(new TreeMap<>(found), expected)));
        }
        referee.noteUnlessEqual(
                STORE, "M3", "keys of entries()", List.copyOf(expected.keySet()), List.copyOf(found.keySet()));
        if (withRoots) {
            referee.begins(ROOTS);
            hashes.root(name, replicas.root(name), expected, repaired);
        }
    }

    private Map<String, Entry> held(String name) {
        return held.getOrDefault(name, Map.of());
    }
}
