package gossipkit.grading.core.owntests;

import java.util.List;
import java.util.Optional;

/**
 * What came of one test that has run.
 *
 * @param name its class and method, safe to print
 * @param fault why it scores nothing, if so
 * @param kills the mutants that it kills; none if it has a fault
 * @param reaches the other mutants that give one of its calls another answer than the reference; none if it has a fault
 */
public record OwnTest(String name, Optional<Fault> fault, List<String> kills, List<String> reaches) {

    /** Copies the lists. */
    public OwnTest {
        kills = List.copyOf(kills);
        reaches = List.copyOf(reaches);
    }
}
