package gossipkit.grading.remote.testrunner;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says why JUnit cannot parse a test's CSV. JUnit's own message only repeats the annotation. */
final class CsvErrors {

    private CsvErrors() {}

    /** Empty for any other failure. It matches by name, since a grader may lack JUnit's parameterised tests. */
    static Optional<String> reasonOf(Throwable thrown) {
        if (!thrown.getClass().getName().equals("org.junit.jupiter.params.provider.CsvParsingException")) {
            return Optional.empty();
        }
        return Optional.of(Stream.iterate(thrown.getCause(), Objects::nonNull, Throwable::getCause)
                .filter(cause -> cause.getClass() != thrown.getClass())
                .map(Throwable::getMessage)
                .collect(Collectors.joining(": ", "JUnit 6 cannot parse the CSV: ", "")));
    }
}
