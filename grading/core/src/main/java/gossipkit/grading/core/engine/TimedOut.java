package gossipkit.grading.core.engine;

import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.remote.host.EndlessCall;
import java.time.Duration;
import java.util.Optional;

/** A run was given up, because the subject computed for too long or waited. */
public final class TimedOut extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean waits;

    private TimedOut(boolean waits, String message) {
        super(message);
        this.waits = waits;
    }

    public boolean waits() {
        return waits;
    }

    /** @param place the line of the subject that was running, if one was */
    static TimedOut computing(Duration limit, Optional<Place> place) {
        return new TimedOut(
                false,
                "one run took more than " + seconds(limit) + " of CPU time and was stopped" + at(place)
                        + ": your class is too slow, or a call never ends");
    }

    /** @param place the line of the subject that waits, if it is known */
    static TimedOut waiting(Optional<Place> place) {
        return new TimedOut(true, "a call " + EndlessCall.waits(at(place)));
    }

    private static String at(Optional<Place> place) {
        return place.map(line -> " at " + line).orElse("");
    }

    private static String seconds(Duration limit) {
        return limit.toMillis() % 1_000 == 0 ? limit.toSeconds() + " s" : limit.toMillis() + " ms";
    }
}
