package gossipkit.tests.quorum.model;

import gossipkit.quorum.Kind;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Mismatch.Fault;
import java.util.List;

/**
 * A mismatch, with the task and the rule that cause it.
 *
 * <p>A member has no view, so a mistake shows only later: a stranger's vote that was counted, as a Ready that comes too
 * early. To find the cause, the history is made simpler step by step, and played again. The first {@link
 * Simplification} after which the member is right names the cause. If none helps, the last call does.
 */
public record Finding(int task, String rule, Mismatch mismatch) {

    /** Plays a history, and traces each mismatch. A crash comes last. */
    public static List<Finding> allIn(History history) {
        return Player.play(history).values().stream().map(Finding::of).toList();
    }

    /** Traces one mismatch. */
    public static Finding of(Mismatch first) {
        if (first.crash()
                .filter(crash -> crash.getCause() instanceof UnsupportedOperationException)
                .isPresent()) {
            // A TODO names its task itself.
            return ofLastCall(first);
        }
        Mismatch mismatch = first;
        for (Simplification simplification : Simplification.ALL) {
            History simpler = simplification.change().apply(mismatch);
            if (!simpler.equals(mismatch.history())) {
                Mismatch left = Player.play(simpler).get(mismatch.aspect());
                if (left == null) {
                    return simplification.blame().apply(mismatch);
                }
                mismatch = left;
            }
        }
        return ofLastCall(mismatch);
    }

    private static Finding ofLastCall(Mismatch mismatch) {
        int task = taskOf(mismatch);
        if (mismatch.aspect() == Aspect.CRASH) {
            return new Finding(task == Task.ECHO ? Task.ROBUST : task, "R1", mismatch);
        } else if (mismatch.aspect() == Aspect.SENDING) {
            return new Finding(task == Task.PROPOSE ? task : Task.READY, "S1", mismatch);
        }
        return new Finding(task, ruleOf(task, mismatch), mismatch);
    }

    private static String ruleOf(int task, Mismatch mismatch) {
        boolean again = mismatch.fault() == Fault.AGAIN;
        if (task == Task.PROPOSE) {
            return mismatch.fault() == Fault.REFUSAL ? "B2" : "B1";
        } else if (task == Task.ECHO) {
            return mismatch.expected().standing() == Standing.VALID ? "E1" : "E2";
        } else if (mismatch.aspect() == Aspect.DELIVER) {
            return again ? "D2" : "D1";
        } else if (mismatch.aspect() == Aspect.READY && again) {
            return "Q3";
        } else if (task == Task.READY) {
            return mismatch.aspect() == Aspect.ECHO ? "E1" : "Q1";
        }
        return "Q2";
    }

    /** The later one of two tasks: that which handles the last call, and that which takes the wrong step. */
    static int taskOf(Mismatch mismatch) {
        History history = mismatch.history();
        if (mismatch.aspect() == Aspect.DELIVER || history.endsWith(Kind.READY)) {
            return Task.DELIVER;
        } else if (mismatch.aspect() == Aspect.READY || history.endsWith(Kind.ECHO)) {
            return Task.READY;
        } else if (history.endsWith(Kind.PROPOSE)) {
            return Task.ECHO;
        }
        return history.lastCall().filter(Revoke.class::isInstance).isPresent() ? Task.LAPSE : Task.PROPOSE;
    }

    /** Tells a referee. If this finding counts, it is thrown. A crash is always thrown. */
    public void reportTo(Referee referee) {
        referee.begins(task);
        if (mismatch.crash().isPresent()) {
            fail();
        }
        try {
            referee.note(task, mismatch.as(rule));
        } catch (RuleBroken counts) {
            Player.play(mismatch.history());
            throw counts;
        }
    }

    /** Fails the check. A report draws the run that was played last, so this plays the simplest failing one again. */
    public void fail() {
        Player.play(mismatch.history());
        if (mismatch.crash().isPresent()) {
            throw mismatch.crash().get();
        }
        throw mismatch.as(rule);
    }
}
