package gossipkit.tests.swim.model;

import gossipkit.swim.Member;
import gossipkit.tests.swim.harness.Actions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * What came of one call of the member.
 *
 * @param now what its clock showed
 * @param actions what the call returned
 * @param view what {@code allMembers()} returned after it
 */
public record Call(Instant now, Actions actions, List<Member> view) {

    /** No call, only an instant. */
    static Call nothing(Instant now) {
        return new Call(now, Actions.NONE, List.of());
    }

    /** Whether at least so much time has passed. Nothing is added to an instant, since a duration may be endless. */
    boolean isAtLeast(Duration duration, Instant after) {
        return Duration.between(after, now).compareTo(duration) >= 0;
    }

    /** Whether more than so much time has passed. */
    boolean isMoreThan(Duration duration, Instant after) {
        return Duration.between(after, now).compareTo(duration) > 0;
    }
}
