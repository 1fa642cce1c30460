package gossipkit.tests;

import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.util.function.Supplier;

/** What a check does with the implementation under test, for whoever explains why it failed. */
@FunctionalInterface
public interface Run {

    /** What has happened so far. */
    Story story();

    /** Marks the present moment. Ask the result once the run is over: until then, a story may drop old events. */
    default Supplier<Moment> bookmark() {
        Story sofar = story();
        Moment now = new Moment(sofar.events().size(), sofar.end());
        return () -> now;
    }
}
