package gossipkit.tests;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Shrinks a failing history for the report, by delta debugging, until no step (of type {@code T}) can be removed or
 * simplified without losing the failure.
 */
public final class Minimiser<T> {

    /** A compound step that needs more of its parts than this is easier to read as one step. */
    private static final int PARTS_MAX = 12;

    /** Gives the simpler forms of a step: from the step itself, or else from its {@link Script}. */
    private final Function<T, Simplifiable<T>> forms;

    private final Predicate<List<T>> fails;
    private final BooleanSupplier exhausted;
    private final Set<List<T>> tried = new HashSet<>();
    private final Set<T> keptWhole = new HashSet<>();
    private List<T> steps;

    /** The shortest history found, and descriptions of the edge-case values that its failure is known to need. */
    public record Result(List<?> steps, List<String> awkward) {}

    private Minimiser(
            List<T> steps, Function<T, Simplifiable<T>> forms, Predicate<List<T>> fails, BooleanSupplier exhausted) {
        this.steps = List.copyOf(steps);
        this.forms = forms;
        this.fails = fails;
        this.exhausted = exhausted;
    }

    /** Whether that argument of a check is a history: a list of {@link Simplifiable} steps, or one of {@link Scripts}. */
    public static boolean isHistory(Object argument) {
        return argument instanceof Script<?>
                || argument instanceof List<?> list
                        && !list.isEmpty()
                        && list.stream().allMatch(Simplifiable.class::isInstance);
    }

    /**
     * @param history a failing history, see {@link #isHistory}
     * @param fails plays a candidate history, and tells whether it fails in the same way
     * @param exhausted whether the budget for candidates is used up
     */
    @SuppressWarnings("unchecked") // A step offers forms of the type of its history.
    public static <T> Result minimise(List<T> history, Predicate<List<T>> fails, BooleanSupplier exhausted) {
        Function<T, Simplifiable<T>> forms =
                step -> step instanceof Simplifiable<?> own ? (Simplifiable<T>) own : ((Script<T>) history).forms(step);
        return new Minimiser<>(history, forms, fails, exhausted).run();
    }

    private Result run() {
        List<T> before;
        do {
            before = steps;
            dropSteps();
            simplifyAllStepsAtOnce();
            simplifySteps();
            if (steps.equals(before)) {
                splitOneStep();
            }
        } while (!steps.equals(before) && !exhausted.getAsBoolean());
        List<String> awkward = steps.stream()
                .map(step -> forms.apply(step).awkward())
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        return new Result(steps, exhausted.getAsBoolean() ? List.of() : awkward);
    }

    /** Removes blocks of steps, starting at the end, since the steps after the failure are never needed. */
    private void dropSteps() {
        for (int size = Integer.highestOneBit(steps.size()); size > 0; size /= 2) {
            for (int end = steps.size(); end > 0 && !exhausted.getAsBoolean(); end -= size) {
                adoptIfFails(replaced(Math.max(0, end - size), end, List.of()));
            }
        }
        // Also tries adjacent pairs: a step and the step that undoes it can only be removed together.
        int pairEnd = steps.size();
        while (pairEnd > 1 && !exhausted.getAsBoolean()) {
            pairEnd -= adoptIfFails(replaced(pairEnd - 2, pairEnd, List.of())) ? 2 : 1;
        }
    }

    private void simplifyAllStepsAtOnce() {
        for (int index = 0; index < steps.size() && !exhausted.getAsBoolean(); index++) {
            for (UnaryOperator<T> taming : forms.apply(steps.get(index)).tamings()) {
                if (adoptIfFails(steps.stream().map(taming).toList())) {
                    break;
                }
            }
        }
    }

    private void simplifySteps() {
        int index = 0;
        while (index < steps.size() && !exhausted.getAsBoolean()) {
            if (!simplify(index)) {
                index++;
            }
        }
    }

    private boolean simplify(int index) {
        for (T simpler : forms.apply(steps.get(index)).simpler()) {
            if (adoptIfFails(replaced(index, index + 1, List.of(simpler)))) {
                return true;
            }
        }
        return false;
    }

    /** Keeps the split of a compound step only if few of its parts are needed. */
    private void splitOneStep() {
        List<T> whole = steps;
        for (int index = 0; index < whole.size(); index++) {
            T step = whole.get(index);
            List<T> parts = forms.apply(step).parts();
            if (!parts.isEmpty() && !keptWhole.contains(step) && adoptIfFails(replaced(index, index + 1, parts))) {
                dropSteps();
                if (steps.size() - whole.size() < PARTS_MAX) {
                    return;
                }
                keptWhole.add(step);
                steps = whole;
            }
        }
    }

    private List<T> replaced(int start, int end, List<T> others) {
        List<T> changed = new ArrayList<>(steps.subList(0, start));
        changed.addAll(others);
        changed.addAll(steps.subList(end, steps.size()));
        return List.copyOf(changed);
    }

    /** No history is played twice, so simplifications cannot loop. */
    private boolean adoptIfFails(List<T> candidate) {
        if (candidate.equals(steps) || exhausted.getAsBoolean() || !tried.add(candidate) || !fails.test(candidate)) {
            return false;
        }
        steps = candidate;
        return true;
    }
}
