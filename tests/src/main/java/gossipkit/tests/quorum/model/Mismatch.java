package gossipkit.tests.quorum.model;

import gossipkit.quorum.Kind;
import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.quorum.model.Model.Expectation;
import gossipkit.tests.quorum.model.Model.Step;
import java.util.Optional;

/**
 * A call whose result differs from the model's in one aspect.
 *
 * @param history ends with that call
 * @param found what the member returned, in words
 * @param crash what it threw instead
 */
public record Mismatch(
        History history,
        Aspect aspect,
        Fault fault,
        Expectation expected,
        String found,
        Optional<ProtocolCrash> crash) {

    /** The parts of a result. Each is judged separately, so that one mistake does not hide another. */
    public enum Aspect {
        /** Which Proposes are sent, and whether there is a Refuse. */
        PROPOSE,
        /** Which Echoes are sent. */
        ECHO,
        /** Which Readies are sent. */
        READY,
        /** What is delivered. */
        DELIVER,
        /** Who gets the messages, and which certificate they show. */
        SENDING,
        /** Whether the call returns. */
        CRASH
    }

    /** How the result differs. */
    enum Fault {
        /** A step is not taken, or not as it should be. */
        MISSING,
        /** A step is taken without a reason. */
        EXTRA,
        /** A step is taken a second time in a slot. */
        AGAIN,
        /** A Refuse is missing, or wrong. */
        REFUSAL
    }

    /** As a failure of that rule. */
    public RuleBroken as(String rule) {
        return new RuleBroken(rule, expectedText(), found);
    }

    private String expectedText() {
        if (aspect == Aspect.SENDING) {
            return "one Send to each of the " + history.group().members().size()
                    + " members, itself included, each with its own certificate";
        }
        String steps = expected.steps().stream()
                .filter(step -> step.aspect() == aspect)
                .map(Mismatch::text)
                .findFirst()
                .orElse("no " + QuorumWords.capitalised(aspect));
        return steps + reason().map(why -> " (" + why + ")").orElse("");
    }

    private static String text(Step step) {
        return step.slot()
                .map(slot -> QuorumWords.capitalised(step.aspect()) + " " + QuorumWords.text(step.payload()) + " in "
                        + QuorumWords.text(slot) + (step.aspect() == Aspect.DELIVER ? "" : " to all"))
                .orElse("one Refuse");
    }

    private Optional<String> reason() {
        if (expected.standing() != Standing.VALID) {
            return Optional.of(
                    "the last message is ignored: " + expected.standing().flaw());
        } else if (fault == Fault.AGAIN) {
            return Optional.of("only one in a slot");
        }
        return history.lastArrival().filter(last -> last.kind() != Kind.PROPOSE).flatMap(last -> {
            int needed = Model.votesNeeded(history.group(), last.kind(), aspect);
            return needed == Integer.MAX_VALUE
                    ? Optional.empty()
                    : Optional.of(QuorumWords.text(last.message().payload()) + " has " + expected.votes() + " of the "
                            + needed + (last.kind() == Kind.ECHO ? " Echoes" : " Readies") + " that it needs");
        });
    }
}
