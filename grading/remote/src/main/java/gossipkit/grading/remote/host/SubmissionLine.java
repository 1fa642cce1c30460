package gossipkit.grading.remote.host;

import java.util.Optional;

/** A source line of a submission, found on the stack to say where it made a forbidden or blocking call. */
record SubmissionLine(SubmissionScope submission, String file, int number) {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /**
     * The submission's newest line on this thread's stack. Methods that the kit has added have no lines, so their
     * caller counts.
     */
    static Optional<SubmissionLine> running() {
        return STACK.walk(frames -> frames.filter(SubmissionLine::isOfSubmission)
                .filter(frame -> frame.getLineNumber() > 0)
                .findFirst()
                .map(frame -> new SubmissionLine(
                        (SubmissionScope) frame.getDeclaringClass().getClassLoader(),
                        frame.getFileName(),
                        frame.getLineNumber())));
    }

    private static boolean isOfSubmission(StackWalker.StackFrame frame) {
        return frame.getDeclaringClass().getClassLoader() instanceof SubmissionScope scope
                && scope.isOfSubmission(frame.getClassName());
    }

    @Override
    public String toString() {
        return file + ":" + number;
    }
}
