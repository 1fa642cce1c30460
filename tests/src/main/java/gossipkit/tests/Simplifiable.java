package gossipkit.tests;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A step that the {@link Minimiser} may drop or replace in a history of {@code T}s. Each step, and each replacement
 * that it offers, must be valid after any other steps: a correct solution passes every such history.
 */
public interface Simplifiable<T> {

    /** Simpler replacements for this step, the simplest first. Repeated simplification must terminate. */
    default List<T> simpler() {
        return List.of();
    }

    /** The single steps of a compound step, such as a burst of messages; none for any other step. */
    default List<T> parts() {
        return List.of();
    }

    /** Simplifications to try on all steps at once, such as replacing an unusual name with an ordinary one. */
    default List<UnaryOperator<T>> tamings() {
        return List.of();
    }

    /**
     * Describes an edge-case value in this step that one of its replacements lacks: {@code the name "a:1"}, {@code 260
     * peers}. If the step stays in the shortest run, the report says that the failure needs this value.
     */
    default Optional<String> awkward() {
        return Optional.empty();
    }
}
