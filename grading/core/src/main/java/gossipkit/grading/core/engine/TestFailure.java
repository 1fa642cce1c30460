package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.tests.RunState;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What something thrown out of an ordinary test means. */
public final class TestFailure {

    /** Skipped or aborted is not passed. */
    public static final Diagnosis SKIPPED =
            new Diagnosis(Outcome.NOT_RUN, Failure.of("the check was skipped or gave up"), "aborted", Optional.empty());

    private static final int CHARS_MAX = 2_000;

    /** AssertJ quotes the stack of an exception, which differs between a process of its own and the grader's. */
    private static final Pattern STACK_LINE =
            Pattern.compile("at [^\\s(]+\\(.*\\)|\\.\\.\\. ?\\(?\\d+ (more|remaining).*");

    private static final Pattern ADDRESS_OR_PACKAGE =
            Pattern.compile("(\\$\\d+)?/0x[0-9a-f]+|(?<=[\\w;]|Loader )@([0-9a-f]{5,8}|1)\\b|gossipkit\\.([a-z]+\\.)+");

    private TestFailure() {}

    /** A message and its place, without what differs between processes. It is one line, since AssertJ's first says nothing. */
    public static String text(String message, String place) {
        String line = repeatable(message)
                .lines()
                .map(String::strip)
                .filter(one -> !one.isEmpty() && !STACK_LINE.matcher(one).matches())
                .collect(Collectors.joining(" "));
        return Harmless.block(line, CHARS_MAX)
                + (place.isEmpty() ? "" : " (" + Harmless.line(repeatable(place), CHARS_MAX) + ")");
    }

    private static String repeatable(String text) {
        return ADDRESS_OR_PACKAGE.matcher(text).replaceAll("");
    }

    /**
     * @param which names the case of a test that has several; or empty
     * @param isOfTest whether a class belongs to the test
     * @param subjectWasCalled if not, the subject cannot be to blame for an exception
     */
    static Diagnosis of(Throwable thrown, String which, Predicate<String> isOfTest, boolean subjectWasCalled) {
        Throwable meant = thrown instanceof AssertionError
                ? thrown
                : Thrown.chainOf(thrown)
                        .filter(cause -> RunState.current().callThatThrew(cause).isPresent())
                        .findFirst()
                        .orElse(thrown);
        Diagnosis found = Diagnosis.of(meant);
        // A test crashes on a wrong answer, such as an empty Optional, and JUnit counts that as a failure.
        boolean crashed = subjectWasCalled
                && found.fault()
                        .filter(fault -> fault == meant && !(fault instanceof GraderFault))
                        .isPresent();
        if (!crashed
                && (found.outcome() != Outcome.FAILED || found.failure().rule().isPresent())) {
            return found;
        }
        String what = crashed
                ? "the test threw " + Thrown.of(meant).text()
                : Objects.requireNonNullElse(meant.getMessage(), "an assertion failed");

        Optional<String> line = Stream.of(meant.getStackTrace())
                .filter(frame -> isOfTest.test(frame.getClassName()))
                .findFirst()
                .map(frame -> "at " + Thrown.place(frame));
        String where = Stream.concat(line.stream(), Stream.of(which))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        Failure failure = Failure.of(text(what, where));
        return new Diagnosis(Outcome.FAILED, failure, found.kind() + " " + line.orElse(""), Optional.empty());
    }
}
