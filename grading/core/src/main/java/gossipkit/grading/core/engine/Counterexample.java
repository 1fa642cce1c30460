package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.tests.Minimiser;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.state.Chain;
import net.jqwik.api.stateful.ActionSequence;
import org.junit.platform.commons.support.AnnotationSupport;

/** Formats a check's arguments for its failure message. Create it before the check runs and may change them. */
final class Counterexample {

    private static final int VALUE_CHARS_MAX = 100;
    private static final int STEPS_MAX = 10;

    private final Parameter[] parameters;
    private final List<Object> sample;
    private final List<String> textsBeforeRun;

    /** Omits the arguments of a hidden check, and those with a history, which the report's diagram shows. */
    Counterexample(CheckInfo check, List<Object> sample) {
        this.parameters = check.method().getParameters();
        this.sample = check.hidden() || sample.stream().anyMatch(Minimiser::isHistory) ? List.of() : sample;
        this.textsBeforeRun = this.sample.stream().map(Counterexample::text).toList();
    }

    /** Adds the arguments to the failure, after the check has run. */
    Diagnosis addTo(Diagnosis found) {
        String arguments = IntStream.range(0, sample.size())
                // jqwik also passes what it injects, such as its reporter.
                .filter(index -> AnnotationSupport.isAnnotated(parameters[index], ForAll.class))
                .mapToObj(index -> parameters[index].getName() + " = "
                        + steps(sample.get(index))
                                .map(Counterexample::lastSteps)
                                .orElse(textsBeforeRun.get(index)))
                .collect(Collectors.joining(", "));
        return arguments.isEmpty()
                ? found
                : new Diagnosis(found.outcome(), found.failure().given(arguments), found.kind(), found.fault());
    }

    /** The actions ("steps") of a stateful jqwik argument, which knows them only once they have run. */
    private static Optional<List<?>> steps(Object argument) {
        if (argument instanceof ActionChain<?> chain) {
            return Optional.of(chain.transformations());
        } else if (argument instanceof Chain<?> chain) {
            return Optional.of(chain.transformations());
        }
        return argument instanceof ActionSequence<?> sequence ? Optional.of(sequence.runActions()) : Optional.empty();
    }

    private static String lastSteps(List<?> steps) {
        int omitted = Math.max(0, steps.size() - STEPS_MAX);
        return steps.stream()
                .skip(omitted)
                .map(Counterexample::text)
                .collect(Collectors.joining("; ", omitted == 0 ? "[" : "[" + omitted + " earlier steps; ", "]"));
    }

    private static String text(Object value) {
        try {
            return Harmless.line(TestFailure.text(Legible.line(Legible.value(value)), ""), VALUE_CHARS_MAX);
        } catch (RuntimeException | StackOverflowError unprintable) {
            // A bug in the check author's toString must not change the outcome of the check.
            return "(its toString threw " + unprintable.getClass().getSimpleName() + ")";
        }
    }
}
