package gossipkit.tests.swim.page;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.CheckStep;
import gossipkit.tests.swim.harness.Actions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The calls of a {@link Scene}. It tells which of them a failed assertion is about, so that a report can mark them. */
final class SceneLog {

    private final List<Call> calls = new ArrayList<>();
    private int firstOfStep;

    /** Who has caused a call. */
    enum Cause {
        PROPERTY,
        /** A timer, or the Ack that completes a period. */
        ROUTINE,
        COMPANY
    }

    private record Call(CheckStep step, Cause cause, Optional<GossipMessage> message, Actions actions) {

        /** Whether the property gets a message or a report from it. */
        boolean isSeen() {
            return cause != Cause.COMPANY && !actions.sends().isEmpty()
                    || actions.changes().stream().anyMatch(change -> !Company.isExtra(change.member()));
        }

        boolean bringsClaimAbout(MemberId member) {
            return message.stream()
                    .flatMap(handled -> handled.updates().stream())
                    .anyMatch(claim -> claim.id().equals(member));
        }

        Optional<MembershipChange> reportAbout(MemberId member) {
            return actions.changes().stream()
                    .filter(change -> change.member().equals(member))
                    .findFirst();
        }
    }

    /** Notes the call that has just returned. */
    void add(Cause cause, Optional<GossipMessage> message, Actions actions) {
        calls.add(new Call(CheckStep.lastCall(), cause, message, actions));
    }

    /** Later assertions are no longer about the calls so far. */
    void beginStep() {
        firstOfStep = calls.size();
    }

    /** The calls that the property has asked for, and those that have added to its result. An idle wait has none. */
    CheckStep lastStep() {
        List<Call> step = calls.subList(firstOfStep, calls.size());
        return CheckStep.of(step.stream()
                .filter(call -> call.cause() == Cause.PROPERTY || call.isSeen())
                .map(Call::step)
                .toList());
    }

    /**
     * Runs an assertion on a member's entry in the view. It blames the last call that concerns the member, if that call
     * has ended the expected state, or has brought a claim in the last step. Otherwise a change is overdue.
     */
    void judgeEntry(MemberId member, MemberState expected, Runnable assertion) {
        try {
            assertion.run();
        } catch (AssertionError failure) {
            throw causeOfEntry(member, expected).blame(failure);
        }
    }

    private CheckStep causeOfEntry(MemberId member, MemberState expected) {
        for (int index = calls.size() - 1; index >= 0; index--) {
            Call call = calls.get(index);
            Optional<MembershipChange> report = call.reportAbout(member);
            boolean bringsClaim = call.cause() == Cause.PROPERTY && call.bringsClaimAbout(member);
            if (report.isPresent() || bringsClaim) {
                boolean endsState = report.flatMap(MembershipChange::oldState).equals(Optional.of(expected));
                return endsState || index >= firstOfStep ? call.step() : CheckStep.now();
            }
        }
        return CheckStep.now();
    }
}
