package gossipkit.tests.quorum.model;

import gossipkit.quorum.Kind;
import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Model.Expectation;
import gossipkit.tests.quorum.model.Model.Step;
import java.util.Optional;

/**
 * A call on a "quorum" member whose result differs from the model's. A step is a Propose, Echo, Ready or delivery.
 *
 * @param history the calls up to and including the wrong one
 * @param found what the member returned, in words
 * @param crash what the member threw instead
 */
public record Mismatch(
        History history,
        Aspect aspect,
        Fault fault,
        Expectation expected,
        String found,
        Optional<ProtocolCrash> crash) {

    /** The parts of a result. Each is judged separately, so that one bug does not hide another. */
    public enum Aspect {
        /** Which Proposes are sent, and whether there is a Refuse. */
        PROPOSE,
        ECHO,
        READY,
        DELIVER,
        /** Who gets the messages, and which certificate they show. */
        SENDING,
        /** Whether the call returns. */
        CRASH
    }

    enum Fault {
        /** A step is not taken. */
        MISSING,
        /** A step is taken, but not as it should be. */
        WRONG,
        /** A step is taken without a reason. */
        EXTRA,
        /** A step is taken a second time in a slot. */
        AGAIN,
        /** A Refuse is missing, or wrong. */
        REFUSAL
    }

    /** Whether the step that is due is not taken, or not as it should be. */
    boolean isLacking() {
        return aspect != Aspect.SENDING && (fault == Fault.MISSING || fault == Fault.WRONG);
    }

    /** Whether a vote has led to a wrong Ready or Deliver, other than a second one in its slot. */
    boolean isOfCounting() {
        return (aspect == Aspect.READY || aspect == Aspect.DELIVER)
                && (history.endsWith(Kind.ECHO) || history.endsWith(Kind.READY))
                && fault != Fault.AGAIN;
    }

    /** Whether the call reached a TODO of the starter. A TODO names its own task, so it needs no diagnosis. */
    boolean isTodo() {
        return crash.filter(thrown -> thrown.getCause() instanceof UnsupportedOperationException)
                .isPresent();
    }

    /** Returns the task that handles the last call, or the task that takes the wrong step if that is later. */
    int task() {
        if (aspect == Aspect.DELIVER || history.endsWith(Kind.READY)) {
            return Task.DELIVER;
        } else if (aspect == Aspect.READY || history.endsWith(Kind.ECHO)) {
            return Task.READY;
        } else if (history.endsWith(Kind.PROPOSE)) {
            return Task.ECHO;
        }
        return history.lastCall().filter(Revoke.class::isInstance).isPresent() ? Task.LAPSE : Task.PROPOSE;
    }

    /** The clause that the last call breaks, if no earlier call is the cause. */
    String clause() {
        boolean afterReady = history.endsWith(Kind.READY);
        if (aspect == Aspect.PROPOSE) {
            return clauseOfPropose();
        } else if (aspect == Aspect.ECHO) {
            return isLacking()
                    ? fault == Fault.WRONG ? "E1.same-payload-to-all" : "E1.first-propose-is-echoed"
                    : history.endsWith(Kind.PROPOSE) ? "E2.one-echo-in-a-slot" : "E1.only-a-propose-is-echoed";
        } else if (fault == Fault.AGAIN) {
            return aspect == Aspect.READY ? "Q3.one-ready" : "D2.one-delivery";
        } else if (aspect == Aspect.DELIVER) {
            return isLacking() ? "D1.enough-readies" : afterReady ? "D1.not-before" : "D1.only-readies-deliver";
        } else if (afterReady) {
            return isLacking() ? "Q2.enough-readies" : "Q2.not-before";
        }
        return isLacking() ? "Q1.enough-echoes" : "Q1.not-before";
    }

    private String clauseOfPropose() {
        if (expected.refuses()) {
            return isTooLarge() ? "B2.too-large" : "B2.no-number-left";
        } else if (expected.steps().stream().noneMatch(step -> step.aspect() == aspect)) {
            return "B1.only-broadcast-proposes";
        }
        return fault == Fault.REFUSAL
                ? "B2.no-other-refusal"
                : fault == Fault.MISSING ? "B1.a-propose" : "B1.next-slot";
    }

    private boolean isTooLarge() {
        return history.lastCall().orElseThrow() instanceof Broadcast last
                && last.payload().size() > history.group().maxPayload();
    }

    /** Describes this mismatch as a failure of the given clause. */
    public RuleBroken as(String clause) {
        String call = history.lastCall().map(QuorumWords::answerTo).orElse("");
        return new RuleBroken(
                clause,
                expectedText() + call + reason().map(why -> " (" + why + ")").orElse(""),
                found);
    }

    private String expectedText() {
        if (aspect == Aspect.SENDING) {
            return fault == Fault.WRONG
                    ? "the certificate of " + QuorumWords.name(history.own().holder()) + " in each message"
                    : "one Send of each message to each of the "
                            + history.group().members().size() + " members";
        }
        return expected.steps().stream()
                .filter(step -> step.aspect() == aspect)
                .map(step -> (fault == Fault.AGAIN ? "only one " : "") + text(step))
                .findFirst()
                .orElse("no " + QuorumWords.capitalised(aspect));
    }

    private static String text(Step step) {
        return step.slot()
                .map(slot -> QuorumWords.capitalised(step.aspect()) + " " + QuorumWords.text(step.payload()) + " in "
                        + QuorumWords.text(slot) + (step.aspect() == Aspect.DELIVER ? "" : " to all"))
                .orElse("one Refuse");
    }

    private Optional<String> reason() {
        if (aspect == Aspect.SENDING) {
            return Optional.empty();
        } else if (expected.standing() != MessageValidity.VALID) {
            return Optional.of("this message is ignored: " + expected.standing().flaw());
        } else if (expected.refuses()) {
            return Optional.of(isTooLarge() ? "maxPayload is " + history.group().maxPayload() : "all numbers are used");
        } else if (fault == Fault.AGAIN) {
            return Optional.of("a slot has only one");
        }
        return history.lastArrival().filter(last -> last.kind() != Kind.PROPOSE).flatMap(last -> {
            int needed = Model.votesNeeded(history.group(), last.kind(), aspect);
            return needed == Integer.MAX_VALUE // Such votes never trigger this step.
                    ? Optional.empty()
                    : Optional.of(QuorumWords.text(last.payload()) + " has " + expected.votes() + " of the " + needed
                            + (last.kind() == Kind.ECHO ? " Echoes" : " Readies") + " that it needs");
        });
    }
}
