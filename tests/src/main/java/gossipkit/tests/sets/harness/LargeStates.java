package gossipkit.tests.sets.harness;

import gossipkit.sets.Dot;
import gossipkit.tests.Awkward;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds large states of made-up replicas for "sets" histories, so that one merge replaces a thousand calls. */
final class LargeStates {

    private LargeStates() {}

    /** Returns the state that the step merges: {@code step.box()} replicas, or add ids (dots) up to that number. */
    static Meaning stateOf(Step step) {
        Map<Dot, Optional<String>> dots = new TreeMap<>();
        Map<String, Long> counts = new TreeMap<>();
        for (int number = 1; number <= step.box(); number++) {
            if (step.action() == Step.Action.MANY_REPLICAS) {
                dots.put(new Dot("r" + number, 1), Optional.of(step.element()));
                counts.put("r" + number, (long) number);
            } else if (includesDot(step.action(), number)) {
                dots.put(new Dot("far", number), number <= Awkward.MANY ? Optional.of("e" + number) : Optional.empty());
            }
        }
        return new Meaning(dots, counts, Map.of());
    }

    private static boolean includesDot(Step.Action action, int number) {
        return switch (action) {
            case ODD_DOTS -> number % 2 == 1;
            case EVEN_DOTS -> number % 2 == 0;
            default -> number > 1;
        };
    }
}
