package gossipkit.tests.protocol;

import java.util.List;

/** The actions that a member returned from one call, or from several calls in a row. */
public record Actions(List<?> all) implements ActionList {

    public Actions {
        all = List.copyOf(all);
    }
}
