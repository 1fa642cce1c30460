package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.swim.ClassicMistakeChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.lifecycle.TryExecutionResult;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An assertion on each element of an empty list always passes. Authors copy these properties, so no try may pass that
 * way.
 */
class ClassicMistakeChecksTest {

    private final CheckCatalogue catalogue = CheckCatalogue.of(Swim.LAB);
    private final Suite suite = new Suite(catalogue, SuiteSettings.outcomesOnly());

    @AfterEach
    void stopCounting() {
        Assertions.setDescriptionConsumer(null);
    }

    /** Only the innermost assertion of each property has a description, and AssertJ reports each description. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void eachTryAssertsSomethingOnTheReference(long seed) throws Ungradable {
        AtomicInteger assertions = new AtomicInteger();
        Assertions.setDescriptionConsumer(description -> assertions.incrementAndGet());
        List<String> withAssertion = new ArrayList<>();
        List<String> without = new ArrayList<>();
        Suite.Interceptor counter = (check, sample, real) -> {
            TryExecutionResult result = real.execute(sample);
            (assertions.getAndSet(0) > 0 ? withAssertion : without).add(check.id() + sample);
            return result;
        };
        List<CheckInfo> five = catalogue.base().stream()
                .filter(check -> check.type() == ClassicMistakeChecks.class)
                .toList();

        try (LoadedSubject reference = new Subjects().load("solution")) {
            SuiteResult result = suite.intercepted(counter, () -> suite.run(reference, seed, five, Progress.NONE));

            assertThat(result.checks()).hasSize(5).allMatch(CheckResult::passed);
        }
        assertThat(without).isEmpty();
        assertThat(withAssertion).hasSize(120);
    }
}
