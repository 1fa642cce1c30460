package gossipkit.grading.core.owntests;

import java.util.List;
import java.util.Optional;

/**
 * The result of one of a learner's own tests that has run.
 *
 * @param name its class and method, safe to print
 * @param fault why it scores nothing, if so
 * @param kills the mutants that it kills; none if it has a fault
 * @param reaches the other mutants that answer a call differently from the reference; none if it has a fault
 * @param wrongRows the rows that fail on a correct implementation, while its other rows count
 * @param contradictedBy the tests that fail on the reference, but not on a mutant on which this test fails
 * @param disputed the mutants that do not count as killed because of those tests
 */
public record OwnTestResult(
        String name,
        Optional<OwnTestFailure> fault,
        List<String> kills,
        List<String> reaches,
        List<OwnTestFailure> wrongRows,
        List<String> contradictedBy,
        List<String> disputed) {

    public OwnTestResult {
        kills = List.copyOf(kills);
        reaches = List.copyOf(reaches);
        wrongRows = List.copyOf(wrongRows);
        contradictedBy = List.copyOf(contradictedBy);
        disputed = List.copyOf(disputed);
    }

    public static OwnTestResult wrong(String name, OwnTestFailure fault) {
        return new OwnTestResult(name, Optional.of(fault), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    public List<OwnTestFailure> faults() {
        return fault.map(List::of).orElse(wrongRows);
    }
}
