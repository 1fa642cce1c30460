package gossipkit.tests.versions.harness;

import static gossipkit.tests.Demands.demandEqual;

import gossipkit.net.Bytes;
import gossipkit.tests.Awkward;
import gossipkit.tests.Subject;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A run of clients and replicas, with a model beside it. After each step, the register of that step is compared. */
public final class History {

    private static final Bytes SAME = Bytes.of((byte) 1);

    private final Set<String> rules;
    private final Past past = new Past();
    private final Map<String, Register> registers = new HashMap<>();
    private final Map<String, ExpectedRegister> expected = new HashMap<>();
    private final Map<String, RegisterState> lastTold = new HashMap<>();
    private final Map<Integer, Context> seen = new HashMap<>();
    private int writes;

    private History(Set<String> rules) {
        this.rules = rules;
    }

    /**
     * Plays the steps, and looks at what those rules demand. Clients go on from answers only if A1 is one of them;
     * states are compared only if V2 is.
     */
    public static void demand(List<Step> steps, String... rules) {
        History history = new History(Set.of(rules));
        steps.forEach(history::play);
    }

    private void play(Step step) {
        String replica = step.replica();
        switch (step.action()) {
            case READ -> seen.put(step.client(), register(replica).read().context());
            case WRITE -> write(step, Bytes.of((byte) (writes + 1)));
            case WRITE_SAME -> write(step, SAME);
            case WRITE_EMPTY -> write(step, Bytes.of());
            case WRITE_AFTER_MANY -> writeAfterMany(step);
            case DELETE -> happen(step, Optional.empty());
            case MERGE -> merge(replica, tell(step.from()));
            case MERGE_OLD -> merge(replica, lastTold.getOrDefault(step.from(), RegisterState.empty()));
            case RESTART -> restart(replica, register(replica).state());
            case RESTART_IN_STEPS -> {
                RegisterState saved = register(replica).state();
                restart(replica, tell(step.from()));
                merge(replica, saved);
            }
            case LOSE_DISK -> loseDisk(replica, tell(step.from()));
            default -> throw new IllegalArgumentException("no such action: " + step.action());
        }
        compare(replica);
    }

    private void write(Step step, Bytes value) {
        writes++;
        happen(step, Optional.of(value));
    }

    /** The client's number says how many. If the replica is that far already, it is a plain write. */
    private void writeAfterMany(Step step) {
        Context known = expected(step.replica()).known();
        long many = Awkward.NUMBERS.get(step.client()) - 1;
        if (many > known.upTo(step.replica())) {
            Map<String, Long> vector = new HashMap<>(known.vector());
            vector.put(step.replica(), many);
            seen.put(step.client(), new Context(vector));
        }
        write(step, SAME);
        // Only the replica itself is told of these events: nobody else may know them before it has the write.
        seen.remove(step.client());
    }

    private void happen(Step step, Optional<Bytes> value) {
        Register register = register(step.replica());
        Context before = seen.getOrDefault(step.client(), Context.empty());
        Context told = value.isPresent() ? register.write(before, value.get()) : register.delete(before);
        Context expectedAnswer = expected(step.replica()).happens(before, value);
        if (rules.contains("A1")) {
            demandEqual("A1", "answer", expectedAnswer, told);
            seen.put(step.client(), told);
        }
        if (rules.contains("E1")) {
            long number = expected(step.replica()).known().upTo(step.replica());
            long found = register.read().context().upTo(step.replica());
            demandEqual("E1", "number of the new event of " + step.replica(), number, found);
        }
        if (rules.contains("E2")) {
            compareContext("E2", step.replica());
        }
    }

    private RegisterState tell(String replica) {
        RegisterState state = register(replica).state();
        lastTold.put(replica, state);
        return state;
    }

    private void merge(String replica, RegisterState state) {
        register(replica).merge(state);
        expected(replica).learn(state.context());
        if (rules.contains("M1")) {
            compareContext("M1", replica);
        }
    }

    private void restart(String replica, RegisterState saved) {
        registers.remove(replica);
        expected.remove(replica);
        merge(replica, saved);
    }

    /** The host lets a replica keep its id only if it learns of all its events. */
    private void loseDisk(String replica, RegisterState fromAnother) {
        if (past.isComplete(fromAnother.context(), replica)) {
            restart(replica, fromAnother);
        }
    }

    private void compare(String replica) {
        RegisterState state = expected(replica).state();
        if (rules.contains("V1")) {
            Read read = new Read(List.copyOf(state.values().values()), state.context());
            demandEqual(
                    "V1",
                    "values in " + replica,
                    read.values(),
                    register(replica).read().values());
        }
        if (rules.contains("V2")) {
            demandEqual("V2", "state of " + replica, state, register(replica).state());
        }
    }

    private void compareContext(String rule, String replica) {
        Context found = register(replica).read().context();
        demandEqual(rule, "events that " + replica + " knows", expected(replica).known(), found);
    }

    private Register register(String replica) {
        return registers.computeIfAbsent(replica, id -> Subject.make(Register.class, id));
    }

    private ExpectedRegister expected(String replica) {
        return expected.computeIfAbsent(replica, id -> new ExpectedRegister(id, past));
    }
}
