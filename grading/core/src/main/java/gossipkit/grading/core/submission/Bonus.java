package gossipkit.grading.core.submission;

import java.util.Optional;
import java.util.function.Function;

/**
 * A subject's second class. Whatever is wrong with it costs nothing but the bonus.
 *
 * @param <T> its form: sources, the whole subject compiled with that class in it, or what makes its objects
 * @param usable empty if there is none that could be used
 * @param problem what is wrong with one that is there, for its author
 */
public record Bonus<T>(Optional<T> usable, Optional<String> problem) {

    /** Compiles or loads a bonus. */
    @FunctionalInterface
    public interface Stage<T, R> {
        /** @throws Ungradable with what is wrong with the bonus */
        R apply(T bonus) throws Ungradable;
    }

    /** No such class. */
    public static <T> Bonus<T> none() {
        return new Bonus<>(Optional.empty(), Optional.empty());
    }

    /** One that can be graded. */
    public static <T> Bonus<T> of(T usable) {
        return new Bonus<>(Optional.of(usable), Optional.empty());
    }

    /** One that cannot. */
    public static <T> Bonus<T> unusable(String problem) {
        return new Bonus<>(Optional.empty(), Optional.of(problem));
    }

    /** The bonus in those sources, if they have one. */
    public static Bonus<SubjectSources> in(SubjectSources sources) {
        return sources.hasBonus() ? of(sources) : none();
    }

    /** This bonus after a change that cannot fail. */
    public <R> Bonus<R> map(Function<T, R> change) {
        return new Bonus<>(usable.map(change), problem);
    }

    /**
     * This bonus after a stage that may find it unusable.
     *
     * @throws Ungradable if the compiler itself is broken
     */
    public <R> Bonus<R> then(Stage<T, R> stage) throws Ungradable {
        try {
            return usable.isPresent() ? of(stage.apply(usable.get())) : new Bonus<>(Optional.empty(), problem);
        } catch (Ungradable why) {
            if (!why.verdict().hasScore()) {
                throw why;
            }
            return unusable(why.reason());
        }
    }
}
