package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** From what came of a test each time to what it is worth. */
class ResultsTest {

    private static final String TEST = "ATest.a";
    private static final CompiledSubject CLASSES = new CompiledSubject("any", Swim.LAB, "any", new TreeMap<>());
    private static final Implementation REFERENCE = new Implementation("the reference", Optional.empty(), CLASSES);
    private static final Implementation MUTANT = new Implementation(
            "mutant:mute",
            Optional.of(new KnownMutant(Swim.LAB, "mute", "says nothing", "P3", "kit", "ping_ack", "", "")),
            CLASSES);

    private final Results results = new Results(List.of(REFERENCE, MUTANT));

    private void add(Implementation implementation, long stream, Outcome... outcomes) {
        for (Outcome outcome : outcomes) {
            results.add(implementation, stream, Map.of(TEST, new TestResult(outcome, "why")));
        }
    }

    @Test
    void aTestThatFailsOnAMutantUnderAnotherRandomStreamTooKillsIt() {
        add(REFERENCE, 1, Outcome.PASSED);
        add(MUTANT, 1, Outcome.FAILED, Outcome.FAILED);
        add(MUTANT, 2, Outcome.FAILED);
        assertThat(results.fault(TEST)).isEmpty();
        assertThat(results.kills(TEST, MUTANT)).isTrue();
    }

    @Test
    void failuresUnderOneRandomStreamAreNotEnough() {
        add(MUTANT, 1, Outcome.FAILED, Outcome.FAILED);
        assertThat(results.kills(TEST, MUTANT)).isFalse();
        assertThat(results.hasFailed(TEST, MUTANT)).isTrue();
    }

    @Test
    void aMutantThatIsNoticedUnderOneRandomStreamOnlySurvivesAndTheTestIsRight() {
        add(MUTANT, 1, Outcome.FAILED, Outcome.FAILED);
        add(MUTANT, 2, Outcome.PASSED);
        assertThat(results.fault(TEST)).isEmpty();
        assertThat(results.kills(TEST, MUTANT)).isFalse();
    }

    @Test
    void aCrashOrATimeOutKillsNothing() {
        add(MUTANT, 1, Outcome.FAILED, Outcome.CRASHED);
        add(MUTANT, 2, Outcome.FAILED);
        assertThat(results.kills(TEST, MUTANT)).isFalse();
        assertThat(results.fault(TEST)).isEmpty();
    }

    @Test
    void whoeverMustBeStoppedAgainAndAgainScoresNothing() {
        add(MUTANT, 1, Outcome.TIMED_OUT, Outcome.CRASHED, Outcome.TIMED_OUT);
        assertThat(results.fault(TEST).orElseThrow().text())
                .isEqualTo("TIMED_OUT on mutants: it had to be stopped 3 times; a test must end, whatever"
                        + " class it tests");
    }

    @Test
    void whoeverOncePassesAndOnceFailsUnderOneRandomStreamScoresNothing() {
        add(MUTANT, 1, Outcome.FAILED, Outcome.PASSED);
        assertThat(results.fault(TEST).orElseThrow().message()).startsWith("not reproducible");
    }

    @Test
    void whoeverOnceFailsOnARightOneScoresNothing() {
        add(REFERENCE, 1, Outcome.PASSED, Outcome.PASSED);
        add(REFERENCE, 2, Outcome.FAILED);
        assertThat(results.fault(TEST)).contains(new Fault("the reference", Outcome.FAILED, "why"));
    }
}
