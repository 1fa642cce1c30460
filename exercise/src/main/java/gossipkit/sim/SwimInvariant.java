package gossipkit.sim;

import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** An {@link Invariant} of a SWIM cluster that sees each call of a member (a step) in the types of that lab. */
public interface SwimInvariant extends Invariant<MembershipProtocol> {

    /** If this step broke the invariant: a sentence with what was expected and what was found. Otherwise empty. */
    Optional<String> brokenBy(Step step);

    @Override
    default Optional<String> brokenBy(gossipkit.sim.Step<MembershipProtocol> step) {
        return brokenBy(new Step(
                step.atMillis(),
                new MemberId(step.member()),
                step.life(),
                step.protocol(),
                Step.Call.of(step.call()),
                step.message().map(GossipMessage.class::cast),
                step.actions().stream().map(GossipAction.class::cast).toList()));
    }

    /** One call of one member, just after it returned. The components are those of {@link gossipkit.sim.Step}. */
    record Step(
            long atMillis,
            MemberId member,
            int life,
            MembershipProtocol protocol,
            Call call,
            Optional<GossipMessage> message,
            List<GossipAction> actions) {

        /** The methods that return actions, in upper case and without "handle": {@code handleTimer} is TIMER. */
        public enum Call {
            BOOTSTRAP,
            TICK,
            MESSAGE,
            TIMER,
            UPDATE_METADATA,
            LEAVE,
            ANTI_ENTROPY_SYNC;

            private static Call of(String method) {
                String name = method.replaceFirst("^handle", "").replaceAll("(?<=.)[A-Z]", "_$0");
                return valueOf(name.toUpperCase(Locale.ROOT));
            }
        }
    }
}
