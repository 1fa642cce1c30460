package gossipkit.tests.@lab@.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** The random histories of a grade: first short ones, then ones with awkward numbers, and last a few long ones. */
public final class Steps {

    private static final List<Step.Kind> KINDS = List.of(Step.Kind.values());

    private Steps() {}

    /** For a check with {@link Scripts#TRIES} tries. */
    public static Arbitrary<List<Step>> histories() {
        return Scripts.growing("@lab@", tame(), Steps::awkward, Steps::large);
    }

    private static Arbitrary<List<Step>> tame() {
        Arbitrary<Long> levels = Arbitraries.longs().between(1, Step.TAME_MAX);
        Arbitrary<Step> step =
                Combinators.combine(Arbitraries.of(KINDS), levels).as(Step::new);
        return step.list().ofMinSize(1).ofMaxSize(10);
    }

    private static List<Step> awkward(Draw draw) {
        return draw.steps(draw.between(2, 20), () -> new Step(draw.of(KINDS), draw.of(Awkward.NUMBERS)));
    }

    private static List<Step> large(Draw draw) {
        int size = Awkward.SIZES.get(draw.number() + 1);
        return draw.steps(size, () -> new Step(draw.of(KINDS), draw.between(1, size)));
    }
}
