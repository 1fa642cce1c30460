package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Lists;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/** What a submission threw, in a frame. Its class is the submission's own, so it is asked here and nowhere else. */
final class ThrownText {

    private static final int CHARS_MAX = 4_000;

    private ThrownText() {}

    /** Kind, class, message or null, the newest stack frame of the submission or null, and a copy or null. */
    static void write(Encoder to, Throwable thrown, SubmissionLoader submission) {
        FailedInitialiser.in(thrown, submission)
                .ifPresentOrElse(
                        failed -> write(
                                to,
                                ThrownKind.ERROR,
                                FailedInitialiser.TYPE,
                                failed.thrown(),
                                newestFrame(failed.stack(), submission)),
                        () -> write(
                                to,
                                ThrownKind.of(thrown),
                                thrown.getClass().getName(),
                                RecursionSummary.in(thrown, submission::isOfSubmission)
                                        .orElseGet(() -> messageOf(thrown)),
                                newestFrame(stackOf(thrown), submission).map(frame -> repeatable(thrown, frame))));
        Lists.nullable(to, copyOf(thrown, submission), Encoder::blob);
    }

    /** Of the errors, only a failed assertion is copied: no check expects another. */
    private static byte[] copyOf(Throwable thrown, SubmissionLoader submission) {
        try {
            return thrown instanceof Exception || thrown instanceof AssertionError
                    ? ThrownCopy.write(thrown, submission.labInterface())
                    : null;
        } catch (Throwable hostile) {
            return null;
        }
    }

    /** Where the stack ends is chance, and would be elsewhere when the member runs again: only the package is told. */
    private static StackTraceElement repeatable(Throwable thrown, StackTraceElement frame) {
        return thrown instanceof StackOverflowError
                ? new StackTraceElement(frame.getClassName().replaceFirst("[^.]*$", "?"), "?", null, -1)
                : frame;
    }

    private static void write(
            Encoder to, ThrownKind kind, String type, String message, Optional<StackTraceElement> line) {
        to.u8(kind.ordinal());
        to.text(cut(type));
        Lists.nullable(to, message, (frame, text) -> frame.text(cut(text)));
        Lists.nullable(to, line.orElse(null), ThrownText::write);
    }

    static void write(Encoder to, StackTraceElement frame) {
        to.text(cut(frame.getClassName()));
        to.text(cut(frame.getMethodName()));
        Lists.nullable(to, frame.getFileName(), (text, name) -> text.text(cut(name)));
        to.i32(frame.getLineNumber());
    }

    static Optional<StackTraceElement> newestFrame(StackTraceElement[] stack, SubmissionLoader submission) {
        return Arrays.stream(stack)
                .filter(frame -> submission.isOfSubmission(frame.getClassName()))
                .findFirst();
    }

    private static String messageOf(Throwable thrown) {
        try {
            return thrown.getMessage();
        } catch (Throwable hostile) {
            return "?";
        }
    }

    static StackTraceElement[] stackOf(Throwable thrown) {
        try {
            return Arrays.stream(thrown.getStackTrace())
                    .filter(Objects::nonNull)
                    .toArray(StackTraceElement[]::new);
        } catch (Throwable hostile) {
            return new StackTraceElement[0];
        }
    }

    private static String cut(String text) {
        return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX);
    }
}
