package gossipkit.tests.repair.harness;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairAction;
import gossipkit.repair.RepairAction.Send;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.Replica;
import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Holdings;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Run;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.StepLog;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Replicas of the implementation under test, and a network that delivers what they send when it is told to. */
public final class Replicas implements Run {

    private static final int PORT = 7000;
    /** No sync has more than 7. */
    private static final int LETTERS_MAX = 8;

    private final RepairConfig config;
    private final Referee referee;
    private final Consumer<Letter> listener;
    private final Map<String, Replica> replicas = new TreeMap<>();
    private final StepLog log;
    private final List<Arrival> delivered = new ArrayList<>();
    private boolean holdsSomething;

    private Replicas(RepairConfig config, Referee referee, Consumer<Letter> listener) {
        this.config = config;
        this.referee = referee;
        this.listener = listener;
        this.log = new StepLog("depth " + config.depth() + ", maxBranches " + config.maxBranches());
    }

    /**
     * A run begins.
     *
     * @param rules each answer is compared with what these demand
     */
    public static Replicas begin(RepairConfig config, String... rules) {
        return begin(config, Referee.ofRules(rules), letter -> {});
    }

    /** @param listener sees each letter that a replica sends */
    static Replicas begin(RepairConfig config, Referee referee, Consumer<Letter> listener) {
        Replicas replicas = new Replicas(config, referee, listener);
        Subject.began(replicas.log);
        return replicas;
    }

    /** A replica, which is new if it was not named before. */
    public Replica replica(String name) {
        return replicas.computeIfAbsent(name, any -> Subject.make(Replica.class, config));
    }

    /** Writes an entry at a replica. */
    public void put(String name, String key, Entry entry) {
        putAll(name, Map.of(key, entry));
    }

    /** Writes many. */
    public void putAll(String name, Map<String, Entry> entries) {
        write(name, entries);
        // Two replicas that hold nothing would agree on everything.
        boolean anyValue =
                entries.values().stream().anyMatch(entry -> entry.value().isPresent());
        if (anyValue && !holdsSomething && entries(name).isEmpty()) {
            throw new RuleBroken(
                    "M1.every-key-is-held", name + " holds " + Words.of(new TreeMap<>(entries)), "no entries");
        }
        holdsSomething |= anyValue;
    }

    /** Puts them in their order, and does not look at what comes of it. */
    void write(String name, Map<String, Entry> entries) {
        log.called(name, "put " + Words.of(new TreeMap<>(entries)));
        entries.forEach(replica(name)::put);
    }

    /** What a replica holds now. */
    public Map<String, Entry> entries(String name) {
        return new TreeMap<>(returned(name, "entries()", replica(name).entries()));
    }

    /** If the check fails now, it shows what that replica holds beside those entries. */
    void show(String name, Supplier<Map<String, Entry>> expected) {
        Holdings.offer(() -> Holdings.of(name, texts(entries(name)), texts(expected.get())));
    }

    private static Map<String, String> texts(Map<String, Entry> entries) {
        Map<String, String> texts = new HashMap<>();
        entries.forEach((key, entry) -> texts.put(Words.key(key), Words.of(entry)));
        return texts;
    }

    /** The hash of a replica's tree. */
    public Bytes root(String name) {
        Bytes root = returned(name, "root()", replica(name).root());
        log.called(name, "root() -> " + root);
        return root;
    }

    /** One replica begins a sync with another one. What it sends is not delivered yet. */
    public List<Letter> sync(String from, String to) {
        Holdings.offer(() -> Holdings.of(from, texts(entries(from))));
        log.called(from, "sync(" + to + ")");
        List<RepairAction> actions = returned(from, "sync(...)", replica(from).sync(address(to)));
        return sent(from, actions, entries(from));
    }

    private List<Letter> sent(String from, List<RepairAction> actions, Map<String, Entry> held) {
        List<Letter> letters = new ArrayList<>();
        for (RepairAction action : actions) {
            if (!(action instanceof Send send)) {
                throw ProtocolCrash.returned(from, "a call", "a list that holds null");
            }
            letters.add(letter(from, nameOf(send.to()), send.message(), held));
        }
        return letters;
    }

    /** A message is sent by a replica that holds those entries. */
    Letter letter(String from, String to, RepairMessage message, Map<String, Entry> held) {
        return new Letter(
                log.sent(from, Optional.of(to), () -> Words.arrow(message)), log.now(), from, to, message, held);
    }

    /**
     * A message arrives.
     *
     * @return the answer
     * @throws RuleBroken if the rules of this run demand another one
     */
    public List<Letter> deliver(Letter letter) {
        Arrival arrival = arrive(letter);
        show(letter.to(), () -> Tree.merged(arrival.before(), letter.entries()));
        arrival.step().judge(new ExpectedAnswer(config, referee, arrival)::demand);
        delivered.add(arrival);
        arrival.answer().forEach(listener);
        return arrival.answer();
    }

    /** What a replica held before a message and after it, and what it answered. */
    record Arrival(
            Letter letter, Map<String, Entry> before, Map<String, Entry> after, List<Letter> answer, CheckStep step) {}

    /** A message arrives, and no rule is asked. */
    Arrival arrive(Letter letter) {
        String name = letter.to();
        log.arrives(letter.number(), letter.at());
        Map<String, Entry> before = entries(name);
        List<RepairAction> actions = returned(
                name, "handleMessage(...)", replica(name).handleMessage(address(letter.from()), letter.message()));
        Map<String, Entry> after = entries(name);
        Words.changes(log.now(), name, before, after).forEach(log::add);
        return new Arrival(letter, before, after, sent(name, actions, after), CheckStep.lastCall());
    }

    /** A message that the check has written arrives, as if it came from a replica. */
    public List<Letter> tell(String from, String to, RepairMessage message) {
        return deliver(letter(from, to, message, entries(from)));
    }

    /** The network delivers a message, and will deliver it once more. */
    public List<Letter> deliverCopy(Letter letter) {
        return deliver(letter(letter.from(), letter.to(), letter.message(), letter.held()));
    }

    /** The network loses a message. */
    public void lose(Letter letter) {
        log.lost(letter.number());
    }

    /** How many undisturbed syncs repair those two (C1). */
    public int syncsNeeded(String one, String other) {
        int buckets = Tree.nodesThatDiffer(config.depth(), entries(one), entries(other))
                .size();
        return (buckets + config.maxBranches() - 1) / config.maxBranches();
    }

    /**
     * A whole sync that nothing disturbs.
     *
     * @return its messages, in order
     */
    public List<Letter> syncUndisturbed(String from, String to) {
        return deliverAll(from, to, sync(from, to));
    }

    /** The rest of a sync that has begun with those letters. */
    List<Letter> deliverAll(String from, String to, List<Letter> first) {
        List<Letter> letters = new ArrayList<>(first);
        for (int next = 0; next < letters.size(); next++) {
            if (next == LETTERS_MAX) {
                throw explained(new RuleBroken(
                        "C2",
                        "a sync of " + from + " and " + to + " that ends",
                        "more than " + LETTERS_MAX + " messages"));
            }
            letters.addAll(deliver(letters.get(next)));
        }
        return letters;
    }

    /**
     * Both should hold those entries.
     *
     * @param when since when
     * @throws RuleBroken with a drawing of what still differs, if they do not
     */
    public void demandRepaired(String rule, String when, Map<String, Entry> merge, String one, String other) {
        Map<String, Entry> heldByOne = entries(one);
        Map<String, Entry> heldByOther = entries(other);
        if (heldByOne.equals(merge) && heldByOther.equals(merge)) {
            return;
        }
        show(heldByOne.equals(merge) ? other : one, () -> merge);
        String found = heldByOne.equals(heldByOther)
                ? "both hold " + Words.apart(heldByOne, merge)
                : "they differ in " + Words.someOf(Tree.keysThatDiffer(heldByOne, heldByOther)) + "\n"
                        + TreeDrawing.of(config.depth(), one, heldByOne, other, heldByOther);
        throw explained(new RuleBroken(
                rule,
                one + " and " + other + " hold the same " + when + ": "
                        + Words.apart(merge, heldByOne.equals(merge) ? heldByOther : heldByOne),
                found));
    }

    /** A sync has gone wrong: the first answer of this run that broke a rule, if there is one, or else that failure. */
    public RuleBroken explained(RuleBroken outcome) {
        return ExpectedAnswer.firstBroken(config, delivered).orElse(outcome);
    }

    /** {@code b:2} is another process on the host of b. */
    private static Address address(String name) {
        return name.contains(":") ? Address.parse(name) : new Address(name, PORT);
    }

    private static String nameOf(Address address) {
        return address.port() == PORT ? address.host() : address.toString();
    }

    private static <T> T returned(String replica, String call, T result) {
        if (result == null) {
            throw ProtocolCrash.returned(replica, call, "null");
        }
        return result;
    }

    @Override
    public Story story() {
        return log.story();
    }
}
