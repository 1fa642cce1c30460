package gossipkit.tests;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A step of a history that the {@link Minimiser} may drop or replace. Each step, and each form that it offers, must make
 * sense after any other steps: a right class passes every such history.
 *
 * @param <T> the type of all steps of the history
 */
public interface Simplifiable<T> {

    /** Tamer forms of this step, the tamest first. Taking one after another must come to an end. */
    default List<T> simpler() {
        return List.of();
    }

    /** The single steps of a compound step, such as a burst of messages; none for any other step. */
    default List<T> parts() {
        return List.of();
    }

    /** Changes to try on all steps at once, such as a tame name in place of an awkward name of this step. */
    default List<UnaryOperator<T>> tamings() {
        return List.of();
    }

    /**
     * What is awkward in this step, and tame in one of the forms that it offers: {@code the name "a:1"}, {@code 260
     * peers}. If the step stays in the shortest run, the report says that the failure needs this.
     */
    default Optional<String> awkward() {
        return Optional.empty();
    }
}
