package gossipkit.tests.versions.harness;

import static gossipkit.tests.versions.harness.History.CONFLICT;
import static gossipkit.tests.versions.harness.History.MERGE;
import static gossipkit.tests.versions.harness.History.RESTART;

import gossipkit.net.Bytes;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.versions.harness.Clauses.After;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares one register of the lab "versions" with its correct state {@code right}, and reports differences. */
record RegisterChecker(Referee referee, String replica, Register register, RegisterState right) {

    /**
     * Checks the result of {@code read}: its values, and the events (writes and deletes) that its context covers.
     *
     * @param lastTask the task of the register's last call, which decides the rule; null if nothing is new since a read
     * @param restarted whether the replica has restarted; then a wrong count of its own events blames task RESTART
     */
    void read(Integer lastTask, boolean restarted) {
        Read read = register.read();
        Map<String, Long> known = right.context().vector();
        Map<String, Long> found = read.context().vector();
        String what = "events that " + replica + " knows";
        boolean ownCountDiffers = !Objects.equals(known.get(replica), found.get(replica));
        int ownTask = ownCountDiffers && restarted ? RESTART : Objects.requireNonNullElse(lastTask, CONFLICT);
        if (lastTask == null) {
            referee.stopUnlessEqual(CONFLICT, "V2.read", what, known, found);
        } else if (lastTask == MERGE) {
            referee.stopUnlessEqual(ownTask, "M1", what, known, found);
        } else {
            long number = right.context().upTo(replica);
            referee.stopUnlessEqual(
                    ownTask,
                    "E1",
                    "number of the new event of " + replica,
                    number,
                    read.context().upTo(replica));
            referee.stopUnlessEqual(MERGE, "E2", what, known, found);
        }
        List<Bytes> values = right.values().values().stream().sorted().toList();
        if (!values.equals(read.values())) {
            String clause = lastTask == null ? "V2.read" : clausesOf(lastTask).clause(values, read.values());
            referee.stop(
                    lastTask == null ? CONFLICT : lastTask,
                    Contrast.broken(clause, "values in " + replica, values, read.values()));
        }
    }

    private static After clausesOf(int task) {
        return task == MERGE ? After.MERGE : task == CONFLICT ? After.WRITE : After.DELETE;
    }

    /** Checks and returns the state that the register sends to other replicas. */
    RegisterState state() {
        RegisterState state = register.state();
        if (state == null) {
            referee.stop(MERGE, new RuleBroken("V2.state", "the state of " + replica, "state() returned null"));
        }
        String of = " in the state of " + replica;
        referee.stopUnlessEqual(
                MERGE,
                "V2.state",
                "events" + of,
                right.context().vector(),
                state.context().vector());
        referee.stopUnlessEqual(MERGE, "V2.state", "values" + of, right.values(), state.values());
        return state;
    }

    /** Returns the actual and the expected result of {@code read}, for a report. */
    Holdings holdings() {
        Read read = register.read();
        List<Bytes> values = right.values().values().stream().sorted().toList();
        return Holdings.of(replica, texts(read.values(), read.context()), texts(values, right.context()));
    }

    private static Map<String, String> texts(List<Bytes> values, Context context) {
        Map<String, String> texts = new HashMap<>(Demands.texts(values));
        texts.put("events", context.toString());
        return texts;
    }
}
