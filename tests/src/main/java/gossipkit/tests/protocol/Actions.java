package gossipkit.tests.protocol;

import java.util.List;

/**
 * What one call returned, or several calls in turn.
 *
 * @param all the actions
 */
public record Actions(List<?> all) implements ActionList {

    /** Copies the list. */
    public Actions {
        all = List.copyOf(all);
    }
}
