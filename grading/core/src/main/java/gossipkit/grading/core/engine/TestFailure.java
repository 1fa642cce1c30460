package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.remote.host.StarterTodo;
import gossipkit.grading.remote.testrunner.TextDifference;
import gossipkit.tests.RunState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/** Turns what a test has thrown into a {@link Diagnosis}, with a message that is the same in every process. */
public final class TestFailure {

    /** Begins the message of a check that was skipped or aborted. */
    public static final String SKIPPED = "the check was skipped";

    /** Begins the kind of a failure in which the test itself has thrown an exception. */
    static final String TEST_THREW = "the test threw ";

    private static final int CHARS_MAX = 2_000;
    private static final int LINES_AT_EACH_END = 20;

    /** An "expected ... but was ..." message whose line breaks come from the library, and not from the values. */
    private static final Pattern TWO_VALUES =
            Pattern.compile("((\\[|value of).*\\n)?[Ee]xpected *: .*\\n *but( was)? *: .*");

    /** AssertJ quotes stack traces, which differ between a separate process and the grader's own. */
    private static final Pattern STACK_LINE =
            Pattern.compile("at [^\\s(]+\\(.*\\)|\\.\\.\\. ?\\(?\\d+ (more|remaining).*");

    private static final Pattern ADDRESS_OR_PACKAGE =
            Pattern.compile("(\\$\\d+)?/0x[0-9a-f]+|gossipkit\\.([a-z]+\\.){1,20}");

    /** As {@link Object#toString} writes it. In the sandbox, each identity hash code is 1. */
    private static final Pattern NAME_AND_HASH =
            Pattern.compile("(?<![\\w$.\\[;])([\\w$.\\[;]++(?:(?<=Loader) )?)@([0-9a-f]{5,8}|1)\\b");

    /** Parts of a name that only a class has: {@code deleted@1} and {@code ALIVE@1} are values. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("([A-Z][a-z][^\\[]{0,200}|[.$][A-Z\\d]{1,200}|\\[[A-Z]|;)$");

    private static final Pattern JQWIK_ACTIONS_PREFIX = Pattern.compile("^.* failed after (the )?following actions:");

    private TestFailure() {}

    /** Skipped or aborted is not passed. The reason, such as the message of an assumption, may be empty. */
    public static Diagnosis skipped(String reason, String place) {
        String found = text(reason.isBlank() ? SKIPPED : SKIPPED + ": " + reason, place);
        return new Diagnosis(Outcome.NOT_RUN, Failure.of(found), "aborted", Optional.empty());
    }

    /** A message and its location, the same in every process. Lines are joined, as AssertJ's first says little. */
    public static String text(String message, String place) {
        String line = withoutProcessDetails(message)
                .lines()
                .map(String::strip)
                .filter(one -> !one.isEmpty() && !STACK_LINE.matcher(one).matches())
                .collect(Collectors.joining(" "));
        return Harmless.block(line, CHARS_MAX)
                + (place.isEmpty() ? "" : " (" + Harmless.line(withoutProcessDetails(place), CHARS_MAX) + ")");
    }

    /** A multi-line display of the difference of two texts, or of the message. Empty if {@link #text} shows all. */
    public static Optional<Failure.Display> display(String message, Optional<TextDifference> difference, String place) {
        if (difference.isPresent()) {
            TextDifference texts = difference.get();
            String summary = texts.summary() + text("", place);
            return Optional.of(new Failure.Display(
                    summary, (lines(texts.remark()) + "\n" + summary).strip() + "\n" + texts.excerpts()));
        }
        String lines = lines(message);
        return lines.contains("\n") && !TWO_VALUES.matcher(lines).matches()
                ? Optional.of(new Failure.Display(
                        text(message, place), (lines + "\n" + text("", place).strip()).stripTrailing()))
                : Optional.empty();
    }

    private static String lines(String message) {
        List<String> lines = withoutProcessDetails(message)
                .strip()
                .lines()
                .filter(line -> !STACK_LINE.matcher(line.strip()).matches())
                .toList();
        if (lines.size() <= 2 * LINES_AT_EACH_END) {
            return Harmless.block(String.join("\n", lines), CHARS_MAX);
        }
        // Libraries put what they expected before or after a long output.
        return Stream.of(
                        lines.subList(0, LINES_AT_EACH_END),
                        lines.subList(lines.size() - LINES_AT_EACH_END, lines.size()))
                .map(end -> Harmless.block(String.join("\n", end), CHARS_MAX))
                .collect(Collectors.joining("\n...\n"));
    }

    static String withoutProcessDetails(String text) {
        return NAME_AND_HASH
                .matcher(ADDRESS_OR_PACKAGE.matcher(text).replaceAll(""))
                .replaceAll(TestFailure::withoutHash);
    }

    /** Drops the hash after a class name. If the name may be a value ({@code BST}), writes the sandbox's 1. */
    private static String withoutHash(MatchResult nameAndHash) {
        if (CLASS_NAME.matcher(nameAndHash.group(1)).find()) {
            return "$1";
        }
        // A short decimal number, or any decimal after a name without capitals, is a value and stays as it is.
        return nameAndHash.group().matches(".*@\\d{1,7}|[^A-Z]*@\\d+") ? "$0" : "$1@1";
    }

    /** Diagnoses a property that the grader calls directly. An exception in a built-in check is the kit's fault. */
    static Diagnosis ofTry(Throwable thrown, CheckInfo check, boolean subjectWasCalled) {
        Optional<Throwable> todo = RunState.current().takeStop().filter(stop -> isCaughtTodo(stop, thrown, check));
        Diagnosis found = Diagnosis.of(todo.orElse(thrown), check);
        return found.fault().isEmpty() || check.isBuiltIn()
                ? found
                : of(thrown, check, "", check.type().getName()::equals, subjectWasCalled);
    }

    /** Whether a teacher's check expected another exception, and so has turned a TODO into a failed assertion. */
    static boolean isCaughtTodo(Throwable stop, Throwable thrown, CheckInfo check) {
        return thrown instanceof AssertionError && !check.isBuiltIn() && StarterTodo.is(stop);
    }

    /** jqwik lets a failure in an {@code @AfterTry} method replace that of the try. */
    static boolean isFromAfterTry(Throwable thrown) {
        return !Thrown.comesFromSubject(thrown)
                && Stream.of(thrown.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().startsWith("net.jqwik.")
                                && frame.getMethodName().equals("afterTry"));
    }

    /** Removes jqwik's wrapper around what an action or invariant throws. The diagram already lists the actions. */
    private static Throwable unwrapped(Throwable thrown) {
        boolean isWrapper = thrown instanceof AssertionFailedError
                && thrown.getCause() != null
                && JQWIK_ACTIONS_PREFIX.matcher(thrown.getMessage()).find();
        return isWrapper ? unwrapped(thrown.getCause()) : thrown;
    }

    /**
     * Diagnoses what a test has thrown: an error of the subject, a broken rule, a failed assertion, or its own crash.
     *
     * @param occasion names the case that failed, if the test has several; else empty
     * @param isOfTest whether a class belongs to the test
     * @param subjectWasCalled if not, the subject cannot be to blame for an exception
     */
    static Diagnosis of(
            Throwable reported,
            CheckInfo check,
            String occasion,
            Predicate<String> isOfTest,
            boolean subjectWasCalled) {
        Throwable thrown = unwrapped(reported);
        Throwable relevant = thrown instanceof AssertionError
                ? thrown
                : Thrown.chainOf(thrown)
                        .filter(cause -> RunState.current().callThatThrew(cause).isPresent())
                        .findFirst()
                        .orElse(thrown);
        Diagnosis found = Diagnosis.of(relevant);
        // A test crashes on a wrong answer, such as an empty Optional, and JUnit counts that as a failure.
        boolean crashed = subjectWasCalled
                && found.fault()
                        .filter(fault -> fault == relevant && !(fault instanceof GraderFault))
                        .isPresent();
        if (!crashed
                && (found.outcome() != Outcome.FAILED || found.failure().rule().isPresent())) {
            return found;
        }
        String what = crashed ? TEST_THREW + Thrown.of(relevant).text() : FailedAssertion.messageOf(relevant);

        Optional<String> line = Stream.of(relevant.getStackTrace())
                .filter(frame -> isOfTest.test(frame.getClassName()))
                .findFirst()
                .map(frame -> "at " + Thrown.place(frame));
        String where = Stream.concat(line.stream(), Stream.of(occasion))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        Diagnosis asRuleViolation = Diagnosis.of(relevant, check);
        if (asRuleViolation.failure().rule().isPresent()) {
            return where.isEmpty()
                    ? asRuleViolation
                    : asRuleViolation.withNote(text("", where).strip());
        }
        Failure failure = Failure.of(text(what, where)).shownAs(display(what, TextDifference.of(relevant), where));
        return new Diagnosis(
                Outcome.FAILED,
                failure,
                (crashed ? TEST_THREW : "") + found.kind() + " " + line.orElse(""),
                Optional.empty());
    }
}
