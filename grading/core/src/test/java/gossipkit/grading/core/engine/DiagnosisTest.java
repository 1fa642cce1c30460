package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.exercise.swim.Thrower;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Outcome;
import gossipkit.sim.ProtocolCrash;
import gossipkit.sim.Storm;
import gossipkit.swim.MemberId;
import gossipkit.tests.RuleBroken;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class DiagnosisTest {

    private static final MemberId NODE1 = new MemberId("node1");

    @Test
    void aBrokenRuleIsAFailure() {
        Diagnosis diagnosis = Diagnosis.of(new RuleBroken("V2", "nothing", "something\u001b[2J"));

        assertThat(diagnosis.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(diagnosis.failure())
                .isEqualTo(Failure.ofRule("V2", "nothing", "something\\u001b[2J", Optional.empty()));
    }

    @Test
    void aFailureSaysWhoseStoryItIs() {
        assertThat(Diagnosis.of(new RuleBroken("V2", "nothing", "something", "node1"))
                        .failure()
                        .about())
                .contains("node1");
        assertThat(Diagnosis.of(new RuleBroken("V2", "nothing", "something"))
                        .failure()
                        .about())
                .isEmpty();
    }

    @Test
    void theInnermostCrashIsTold() {
        Throwable inner = new ProtocolCrash(NODE1.value(), "new GossipProtocol(...)", Thrower.exception());

        Diagnosis diagnosis = Diagnosis.of(new AssertionError(new ProtocolCrash(NODE1.value(), "restart", inner)));

        assertThat(diagnosis.outcome()).isEqualTo(Outcome.CRASHED);
        assertThat(diagnosis.failure().found())
                .matches(
                        "new GossipProtocol\\(...\\) of node1 threw IllegalStateException: mine \\(Thrower.java:\\d+\\)");
        assertThat(diagnosis.failure().place()).map(Place::file).contains("Thrower.java");
    }

    @Test
    void whatTheSubjectThrowsPastTheHarnessIsACrash() {
        assertThat(Diagnosis.of(Thrower.exception()).outcome()).isEqualTo(Outcome.CRASHED);
        assertThat(Diagnosis.of(Thrower.assertion()).outcome()).isEqualTo(Outcome.CRASHED);
        assertThat(Diagnosis.of(Thrower.assertion()).failure().found()).contains("AssertionError: my own ?[31m");
        assertThat(Diagnosis.of(new OutOfMemoryError("heap")).outcome()).isEqualTo(Outcome.CRASHED);
    }

    @Test
    void anExceptionThatNoMethodDeclaresIsToldAsItWasThrown() {
        Throwable wrapped = new UndeclaredThrowableException(Thrower.exception());

        assertThat(Diagnosis.of(new ProtocolCrash(NODE1.value(), "tick()", wrapped))
                        .failure()
                        .found())
                .matches("tick\\(\\) of node1 threw IllegalStateException: mine \\(Thrower.java:\\d+\\)");
        assertThat(Diagnosis.of(wrapped).outcome()).isEqualTo(Outcome.CRASHED);
    }

    @Test
    void whatTheSimulatorThrowsIsAFailure() {
        Diagnosis diagnosis = Diagnosis.of(new Storm("the run used up its 1000 events"));

        assertThat(diagnosis.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(diagnosis.failure().found()).isEqualTo("the run used up its 1000 events");
    }

    @Test
    void givingUpIsNotPassing() {
        assertThat(Diagnosis.of(new TestAbortedException("no")).outcome()).isEqualTo(Outcome.NOT_RUN);
    }

    @Test
    void anythingElseIsAFaultOfTheGrader() {
        assertThat(Diagnosis.of(new IllegalStateException("mistake in a check")).fault())
                .isPresent();
        assertThat(Diagnosis.of(new AssertionError("plain")).fault()).isEmpty();
    }
}
