package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.TestResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What came of each test on each implementation, as often as it was run; several threads add to it. */
final class Results {

    /** A test that has been stopped so often is not run any more. */
    static final int STOPS_MAX = 3;

    private final List<Implementation> implementations;
    private final Map<String, List<Run>> ofTest = new TreeMap<>();

    /**
     * One run of a test.
     *
     * @param on the name of the implementation
     * @param stream which random stream that had
     */
    private record Run(String on, long stream, TestResult result) {

        boolean came(Outcome outcome) {
            return result.outcome() == outcome;
        }
    }

    /** @param implementations in the order in which faults are looked for */
    Results(List<Implementation> implementations) {
        this.implementations = List.copyOf(implementations);
    }

    /** @param stream which random stream the implementation had */
    synchronized void add(Implementation implementation, long stream, Map<String, TestResult> results) {
        results.forEach((test, result) -> ofTest.computeIfAbsent(test, none -> new ArrayList<>())
                .add(new Run(implementation.name(), stream, result)));
    }

    /** Why that test scores nothing, as far as is known by now. */
    synchronized Optional<Fault> fault(String test) {
        return implementations.stream()
                .flatMap(one -> (one.isRight() ? wrong(test, one) : notReproducible(test, one)).stream())
                .findFirst()
                .or(() -> stopped(test));
    }

    /** Whether that test has failed on it. */
    synchronized boolean hasFailed(String test, Implementation mutant) {
        return runs(test, mutant).anyMatch(run -> run.came(Outcome.FAILED));
    }

    /**
     * Whether that test failed on it each time, under several random streams. A test that crashed or had to be stopped
     * proves nothing: whether it does may depend on the machine, and nobody reads in it what is wrong.
     */
    synchronized boolean kills(String test, Implementation mutant) {
        return runs(test, mutant).map(Run::stream).distinct().count() > 1
                && runs(test, mutant).allMatch(run -> run.came(Outcome.FAILED));
    }

    private Stream<Run> runs(String test, Implementation implementation) {
        return ofTest.getOrDefault(test, List.of()).stream()
                .filter(run -> run.on().equals(implementation.name()));
    }

    private Optional<Fault> wrong(String test, Implementation right) {
        return runs(test, right)
                .filter(run -> !run.came(Outcome.PASSED))
                .findFirst()
                .map(run -> Fault.of(right, run.result()));
    }

    /** Under another random stream a mutant may well do nothing wrong; under the same one it does the same. */
    private Optional<Fault> notReproducible(String test, Implementation mutant) {
        return runs(test, mutant).collect(Collectors.groupingBy(Run::stream)).values().stream()
                .filter(same -> same.stream().anyMatch(run -> run.came(Outcome.PASSED))
                        && same.stream().anyMatch(run -> run.came(Outcome.FAILED)))
                .findFirst()
                .map(same -> new Fault(
                        mutant.name(),
                        Outcome.FAILED,
                        "not reproducible, it once passed and once failed: does it depend on the order of a set?"));
    }

    private Optional<Fault> stopped(String test) {
        List<TestResult> stops = ofTest.getOrDefault(test, List.of()).stream()
                .filter(run -> run.came(Outcome.TIMED_OUT) || run.came(Outcome.CRASHED))
                .map(Run::result)
                .toList();
        return stops.size() < STOPS_MAX
                ? Optional.empty()
                : Optional.of(new Fault(
                        "mutants",
                        stops.get(0).outcome(),
                        "it had to be stopped " + STOPS_MAX + " times; a test must end, whatever class it tests"));
    }
}
