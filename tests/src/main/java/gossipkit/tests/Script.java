package gossipkit.tests;

import java.util.AbstractList;
import java.util.List;
import java.util.function.UnaryOperator;

/** A history from {@link Scripts}. The {@link Minimiser} may drop its steps even if none is {@link Simplifiable}. */
final class Script<T> extends AbstractList<T> {

    private final List<T> steps;
    private final UnaryOperator<T> simpler;

    Script(List<T> steps, UnaryOperator<T> simpler) {
        this.steps = List.copyOf(steps);
        this.simpler = simpler;
    }

    /** Adapts a step that does not implement {@link Simplifiable}. */
    Simplifiable<T> forms(T step) {
        return new Simplifiable<>() {
            @Override
            public List<T> simpler() {
                return List.of(simpler.apply(step));
            }
        };
    }

    @Override
    public T get(int index) {
        return steps.get(index);
    }

    @Override
    public int size() {
        return steps.size();
    }
}
