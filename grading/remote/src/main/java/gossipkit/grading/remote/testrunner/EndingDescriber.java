package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.host.RecursionSummary;
import gossipkit.grading.remote.host.ThrownCopy;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import gossipkit.grading.remote.testrunner.CheckAnswer.TestPlace;
import gossipkit.grading.remote.testrunner.CheckProgress.SlowCall;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes a test's exception as an {@link Ending}, and the stack of a slow call for {@link SlowCallWatch}. */
record EndingDescriber(TestLoader loader) {
    private static final int CAUSES_MAX = 20;
    /** The kit's replacements for the JDK, except its hash tables, which pass most calls on and are not slower. */
    private static final Pattern SLOWER_IN_KIT = Pattern.compile(
            "gossipkit.(tests.purity|grading.(?!.*(Steps|OrderedHashMap|OrderedHashSet)$))|com.google.common.jimfs");

    private static final int CHARS_MAX = 20_000;

    /**
     * Call this only under a step limit, since it may run submitted code.
     *
     * @param lastLine the test's last call, for a failure whose stack trace does not show the test
     * @param testCase the name of the row, or empty
     * @param sample the arguments of a property
     */
    Ending of(Throwable thrown, String lastLine, String testCase, List<Object> sample) {
        try {
            String line = frames(thrown.getStackTrace(), loader::defines)
                    .findFirst()
                    .map(EndingDescriber::place)
                    .orElse(lastLine);
            String inCase = sample.isEmpty() ? testCase : Arrays.deepToString(sample.toArray());
            return describe(thrown, new TestPlace(cut(line), cut(inCase)));
        } catch (Throwable cannotBePrinted) {
            return sample.isEmpty()
                    ? Ending.of(
                            Kind.CRASHED,
                            "the test ended with " + thrown.getClass().getName() + ", which cannot be printed",
                            new TestPlace(lastLine, ""))
                    : of(thrown, lastLine, testCase, List.of());
        }
    }

    /** Describes a false assumption. Like {@link #of}, this may run submitted code. */
    Ending ofAbort(Throwable thrown, String lastLine, String testCase) {
        return ofSkip(
                TestOutcome.whyAborted(thrown),
                of(thrown, lastLine, testCase, List.of()).testPlace());
    }

    Ending ofSkip(String reason, TestPlace place) {
        return Ending.of(Kind.SKIPPED, cut(reason), place);
    }

    /** Names the first exception in the chain of causes that came through the learner's code, if there is one. */
    private Ending describe(Throwable thrown, TestPlace testPlace) throws Throwable {
        if (thrown instanceof ForbiddenCall) {
            return Ending.of(Kind.FORBIDDEN, thrown.getMessage(), TestPlace.NONE);
        } else if (thrown instanceof NotCompiled) {
            return Ending.of(Kind.NOT_COMPILED, cut(String.valueOf(thrown.getMessage())), testPlace);
        } else if (thrown instanceof EndlessCall endless) {
            Kind kind = endless.isCutShort() ? Kind.NOT_RUN : Kind.ENDLESS;
            return Ending.of(kind, endless.of("a call").getMessage(), testPlace);
        } else if (thrown instanceof VirtualMachineError) {
            // The place of the overflow differs between runs, so the submission's last line is not named.
            String type = thrown.getClass().getSimpleName();
            return new Ending(
                    Kind.CRASHED,
                    "a call threw " + type
                            + RecursionSummary.in(thrown, loader::isWrittenByLearner)
                                    .map(": "::concat)
                                    .orElse(""),
                    testPlace,
                    "",
                    0,
                    Optional.of(type),
                    Optional.empty(),
                    Optional.empty());
        }
        List<Throwable> causes = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                // A failed verify() has the mocked method on its stack, though that code never ran.
                .filter(cause -> !cause.getClass().getName().startsWith("org.mockito.exceptions.verification."))
                .filter(cause -> !(cause instanceof NoClassDefFoundError
                        && cause.getCause() instanceof ExceptionInInitializerError))
                .toList();
        for (Throwable cause : causes) {
            List<StackTraceElement> own =
                    frames(cause.getStackTrace(), loader::isWrittenByLearner).toList();
            if (!own.isEmpty()) {
                boolean isAssertion = cause != thrown && thrown instanceof AssertionError;
                String threw =
                        callName(own.get(own.size() - 1)) + " threw " + text(cause) + " (" + place(own.get(0)) + ")";
                return new Ending(
                        isAssertion ? Kind.FAILED : Kind.CRASHED,
                        cut(isAssertion ? message(thrown) + "\n- " + threw : threw),
                        testPlace,
                        cut("" + own.get(0).getFileName()),
                        own.get(0).getLineNumber(),
                        Optional.of(cause.getClass().getSimpleName()),
                        Optional.empty(),
                        Optional.empty());
            }
        }
        boolean namesRule = thrown.getClass().getPackageName().equals("gossipkit.tests");
        return new Ending(
                Kind.FAILED,
                thrown instanceof AssertionError
                        ? message(thrown)
                        : CsvErrors.reasonOf(thrown)
                                .map(EndingDescriber::cut)
                                .orElseGet(() -> "the test threw " + text(thrown)),
                testPlace,
                "",
                0,
                Optional.empty(),
                namesRule ? Optional.of(ThrownCopy.write(thrown, thrown.getClass())) : Optional.empty(),
                TextDifference.of(thrown));
    }

    /** The outermost call of the submission on that stack, with the line that it is running, and the test's line. */
    SlowCall callIn(StackTraceElement[] stack) {
        List<StackTraceElement> own = frames(stack, loader::isWrittenByLearner).toList();
        return new SlowCall(
                own.isEmpty() ? "" : callName(own.get(own.size() - 1)) + " at " + place(own.get(0)),
                frames(stack, loader::defines)
                        .findFirst()
                        .map(EndingDescriber::place)
                        .orElse(""));
    }

    /** Whether the stack is in the submission, and not in any code that is slower in the kit than in plain Java. */
    boolean runsAsInPlainJava(StackTraceElement[] stack) {
        boolean isSlowedDown = false;
        boolean isPlain = false;
        for (StackTraceElement frame : stack) {
            isSlowedDown |= SLOWER_IN_KIT.matcher(frame.getClassName()).lookingAt();
            isPlain = loader.isWrittenByLearner(frame.getClassName()) ? !isSlowedDown : isPlain;
        }
        return isPlain;
    }

    private static Stream<StackTraceElement> frames(StackTraceElement[] stack, Predicate<String> isWanted) {
        return Stream.of(stack).filter(frame -> isWanted.test(frame.getClassName()) && frame.getLineNumber() > 0);
    }

    private static String callName(StackTraceElement frame) {
        String type = frame.getClassName().replaceFirst(".*[.$]", "");
        return switch (frame.getMethodName()) {
            case "<init>" -> "new " + type + "(...)";
            case "<clinit>" -> "the static initialiser of " + type;
            default -> frame.getMethodName().startsWith("lambda$") ? "a lambda" : frame.getMethodName() + "(...)";
        };
    }

    private static String place(StackTraceElement frame) {
        return frame.getFileName() + ":" + frame.getLineNumber();
    }

    private static String message(Throwable assertion) {
        return cut(Objects.requireNonNullElse(assertion.getMessage(), "an assertion failed"));
    }

    private static String text(Throwable thrown) {
        if (thrown instanceof ExceptionInInitializerError && thrown.getMessage() != null) {
            // The JVM's record of an initialiser that has failed in an earlier test.
            return message(thrown).replaceAll("^Exception (\\w+[.$])*| \\[in thread .*", "");
        }
        return thrown.getClass().getSimpleName() + (thrown.getMessage() == null ? "" : ": " + message(thrown));
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), CHARS_MAX));
    }
}
