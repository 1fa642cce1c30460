package gossipkit.tests.simulation;

import gossipkit.sim.Step;
import gossipkit.sim.TraceEvent;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Follows a run event by event, and knows at any time how things stand.
 *
 * @param <P> the interface of a member
 */
public interface Watcher<P> extends Consumer<TraceEvent> {

    /** Time has passed until then, though nothing may have happened. */
    void passTo(long atMillis);

    /** Whether it wants to see the members themselves, after each call. */
    default boolean looksInside() {
        return false;
    }

    /** A member was called, and its actions were carried out. */
    default void called(Step<P> step) {}

    /**
     * Since when the application's last news is under way. Empty before any; always empty if the members themselves are
     * the news.
     */
    default OptionalLong newsMillis() {
        return OptionalLong.empty();
    }

    /** How many members take part. */
    int up();

    /** How many of them know what they should. */
    int informed();

    /** Sentences about the end of the run, for what the common figures do not show. */
    default List<String> outcome() {
        return List.of();
    }
}
