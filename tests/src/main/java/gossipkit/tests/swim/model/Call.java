package gossipkit.tests.swim.model;

import gossipkit.swim.Member;
import gossipkit.tests.CheckStep;
import gossipkit.tests.swim.harness.Actions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** One call of the SWIM member under test: its time, what it returned, and {@code allMembers()} after it. A later finding about it blames {@code step}. */
public record Call(Instant now, Actions actions, List<Member> view, CheckStep step) {

    /** A placeholder with no actions and no view, for an instant without a call. */
    static Call nothing(Instant now) {
        return new Call(now, Actions.NONE, List.of(), CheckStep.now());
    }

    /** Whether at least {@code duration} has passed. Subtracts, since adding a huge duration could overflow. */
    boolean isAtLeast(Duration duration, Instant after) {
        return Duration.between(after, now).compareTo(duration) >= 0;
    }

    boolean isMoreThan(Duration duration, Instant after) {
        return Duration.between(after, now).compareTo(duration) > 0;
    }
}
