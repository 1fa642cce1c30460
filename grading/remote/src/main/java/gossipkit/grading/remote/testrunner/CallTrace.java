package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.DebugStop;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.SubmissionScope;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.SequenceRecorder;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.testrunner.CheckAnswer.Trace;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Records a test's calls into a submission for the report, and keeps those of the row or try that fails. */
public final class CallTrace {
    /** After this many calls, values are shown without their contents. That bounds the cost of a long test. */
    private static final int DETAILED_CALLS_MAX = 20_000;

    private static volatile SequenceRecorder recorder;

    private final Thread testThread = Thread.currentThread();
    private final Map<Thread, Call> running = new ConcurrentHashMap<>();
    private final Deque<String> lines = new ArrayDeque<>();
    private ValueText values = new ValueText();
    private int calls;
    private int callsBeforeCase;
    private int debuggedCall;
    private boolean concurrent;
    private boolean failed;
    private Trace kept = Trace.NONE;

    /** The outermost call of a thread. Its text is null if it is not shown. */
    private static final class Call {
        private boolean isConstructor;
        private String text;
        private Object[] arguments;
        private List<String> argumentsBefore;
        private Throwable thrown;
        private Optional<Term> term = Optional.empty();
    }

    CallTrace() {}

    /** Starts or stops recording the traced calls as sequences, and returns the sequences recorded so far. */
    static List<Sequence> record(boolean on) {
        List<Sequence> recorded = isRecording() ? recorder.sequences() : List.of();
        recorder = on ? new SequenceRecorder() : null;
        return recorded;
    }

    static boolean isRecording() {
        return recorder != null;
    }

    /**
     * Called on entry to a method of the submission. Returns the handle to pass on at its exit; null in a nested call.
     *
     * @param target the object, or the class for a constructor or a static method
     * @param visible whether a test could name the method: it is not private, synthetic or a static initialiser
     */
    public static Object enter(Object target, String method, String descriptor, Object[] arguments, boolean visible) {
        CallTrace trace = CallMeter.currentTrace();
        trace.values.refuseCallback();
        if (trace.running.containsKey(Thread.currentThread())) {
            return null;
        }
        Call call = new Call();
        call.isConstructor = method.equals("<init>");
        boolean shown = visible && !isCalledByLibrary(method);
        if (shown) {
            trace.begin(call, target, method, arguments);
        }
        trace.running.put(Thread.currentThread(), call);
        // A test that compares two lists relies on the equals of their elements.
        if (isRecording() && (shown || method.equals("equals")) && Thread.currentThread() == trace.testThread) {
            call.term = recorder.begin(target, method, descriptor, arguments);
        }
        return call;
    }

    /** Called when a method returns. A void method passes {@code Void.class}. */
    public static void returned(Object result, Object call) {
        if (call instanceof Call outermost) {
            outermost.term.ifPresent(term -> recorder.returned(term, result));
            CallMeter.currentTrace().end(outermost, result, "");
        }
    }

    /** Called when a method throws. If {@code call} is null, the submission may still catch the exception. */
    public static void threw(Throwable thrown, Object call) {
        CallTrace trace = CallMeter.currentTrace();
        Call outermost = trace.running.get(Thread.currentThread());
        if (outermost != null) {
            outermost.thrown = thrown;
            if (call == outermost) {
                trace.endByException(outermost);
            }
        }
    }

    /** Whether a library, not the test, calls equals, hashCode or toString. The number of such calls varies by JDK. */
    private static boolean isCalledByLibrary(String method) {
        if (!List.of("equals", "hashCode", "toString").contains(method)) {
            return false;
        }
        Class<?> caller = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> !frame.getClassName().startsWith("gossipkit.grading."))
                        .skip(1)
                        .findFirst()
                        .orElseThrow()
                        .getDeclaringClass());
        return method.equals("equals")
                ? caller.getModule().isNamed()
                : !(caller.getClassLoader() instanceof TestLoader);
    }

    private synchronized void begin(Call call, Object target, String method, Object[] arguments) {
        concurrent |= Thread.currentThread() != testThread;
        String name = call.isConstructor ? "new " + values.name(target) : values.name(target) + "." + method;
        call.arguments = arguments;
        call.argumentsBefore = Stream.of(arguments).map(this::text).toList();
        call.text = name + "(" + String.join(", ", call.argumentsBefore) + ")";
        if (++calls == debuggedCall) {
            DebugStop.inNextMethod();
        }
    }

    private void endByException(Call call) {
        call.term.ifPresent(term -> recorder.threw(term, call.thrown));
        String type = call.thrown == null ? "an exception" : values.name(call.thrown.getClass());
        end(call, Void.class, call.thrown instanceof EndlessCall ? " was stopped" : " threw " + type);
    }

    private synchronized void end(Call call, Object result, String problem) {
        if (!running.remove(Thread.currentThread(), call) || call.text == null) {
            return;
        }
        StringBuilder line = new StringBuilder(call.text + problem);
        if (result != Void.class) {
            line.append(" -> ").append(call.isConstructor ? values.name(result) : text(result));
        }
        for (int i = 0; i < call.arguments.length && problem.isEmpty() && calls < DETAILED_CALLS_MAX; i++) {
            String after = text(call.arguments[i]);
            if (!after.equals(call.argumentsBefore.get(i))) {
                line.append("; argument " + (i + 1) + " is now " + after);
            }
        }
        if (lines.size() == Trace.LINES_MAX) {
            lines.removeFirst();
        }
        lines.add(ValueText.cut(line.toString(), Trace.LINE_CHARS_MAX));
    }

    private String text(Object value) {
        return values.of(value, calls < DETAILED_CALLS_MAX);
    }

    /** Ends a constructor call that is still open when the test continues: it threw, and could not report that. */
    void testContinues() {
        Call call = running.get(Thread.currentThread());
        if (call != null && call.isConstructor && !SubmissionScope.isRunning()) {
            endByException(call);
        }
    }

    /** Ends a case: a test, a row or a try. Keeps the trace of the first that fails, else of the last with a call. */
    synchronized void endCase(boolean fails) {
        testContinues();
        if (isRecording()) {
            recorder.endCase(this);
        }
        if (!failed && (fails || !lines.isEmpty())) {
            kept = new Trace(callsBeforeCase, calls - callsBeforeCase, concurrent ? List.of() : List.copyOf(lines));
            failed = fails;
        }
        lines.clear();
        values = new ValueText();
        callsBeforeCase = calls;
    }

    /** Ends a try that fails with smaller inputs while jqwik shrinks. Its trace replaces the one that was kept. */
    synchronized void endSmallerCase() {
        failed = false;
        endCase(true);
    }

    /** Makes a debugger stop in a call, counted from 1 over all cases. */
    void debug(int call) {
        debuggedCall = call;
    }

    Trace kept() {
        return kept;
    }
}
