package gossipkit.grading.debug;

import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.imported.ImportedCallTracer;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.DebugStop;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import java.util.Optional;

/** Stops in one call for {@code kit replay --debug-port}. A first replay finds the call, and a second stops there. */
public final class DebuggedRun {

    /** Selects the failing call. The numbers of other calls start at 1. */
    public static final int FAILING_CALL = 0;

    static final String ANNOUNCEMENT = "  The debugger will stop in ";

    private final SubjectOrigin.Loader loader;
    private final CompiledSubject compiled;
    private final Replay replay;
    private final KillSwitch killSwitch = new KillSwitch(KillSwitch.limit());

    DebuggedRun(SubjectOrigin.Loader loader, CompiledSubject withoutStops, CheckCatalogue checks) {
        this.loader = loader;
        compiled = StopPoints.in(withoutStops);
        replay = new Replay(checks, killSwitch);
    }

    /** Runs in the JVM that {@link DebugSession} starts. The arguments are a token, a subject and a call's number. */
    public static void main(String[] arguments) throws Ungradable {
        Subjects subjects = new Subjects(KitFolder.find());
        CompiledSubject withoutStops = subjects.compile(subjects.find(arguments[1]));
        new DebuggedRun(subjects::load, withoutStops, CheckCatalogue.of(withoutStops.lab()))
                .stopIn(Token.parse(arguments[0]), Integer.parseInt(arguments[2]));
    }

    /** Returns the line at which a debugger has stopped, or would have. */
    Optional<StackTraceElement> stopIn(Token token, int number) throws Ungradable {
        if (compiled.lab().isImported()) {
            return stopInImportedTest(token, number);
        }
        CallLog log = new CallLog(call -> {});
        CheckResult result;
        PrintedOutput discarded = new PrintedOutput();
        try (discarded) {
            result = replay(token, log);
        }

        if (result.check().isPlain() && !result.calls().isEmpty()) {
            // An ordinary test is replayed whole, so the log may go on after the row or try that the result shows.
            boolean returned = result.passed() || result.outcome() == Outcome.FAILED;
            log.endWith(result.calls().get(result.calls().size() - 1).ordinal(), returned);
        }
        Optional<CallLog.Call> chosen = number == FAILING_CALL
                ? log.failing(result.failure().flatMap(Failure::about))
                : log.inDiagram(result.calls(), number);
        if (chosen.isEmpty()) {
            System.out.println("  Nothing to debug: this run does not call your class.");
            return Optional.empty();
        }
        CallLog.Call stop = chosen.get();
        String defaultCall = result.passed() ? "the last call" : "the failing call";
        String which = number == FAILING_CALL ? defaultCall : "call " + number;
        announce(which + ": " + stop.name() + " of " + stop.object());
        replay(token, new CallLog(call -> stopInNextMethodIf(call.number() == stop.number())));
        return DebugStop.takeLine();
    }

    private Optional<StackTraceElement> stopInImportedTest(Token token, int number) throws Ungradable {
        try (LoadedSubject loaded = loader.load(compiled)) {
            CheckResult result;
            PrintedOutput discarded = new PrintedOutput();
            try (discarded) {
                result = replay.run(loaded, token);
            }
            ImportedCallTracer calls = new ImportedCallTracer(loaded, killSwitch);
            CheckAnswer.Trace trace = calls.trace(result);
            if (trace.calls() == 0) {
                System.out.println(
                        "  Nothing to debug: this run does not call your class, or ends differently each time.");
                return Optional.empty();
            }
            announce(number == FAILING_CALL ? "the last call that the test makes" : "call " + number);
            calls.debug(result, trace.before() + (number == FAILING_CALL ? trace.calls() : number));
            return DebugStop.takeLine();
        }
    }

    private static void announce(String call) {
        System.out.println(ANNOUNCEMENT + call + ". Ctrl-C cancels.");
    }

    private static void stopInNextMethodIf(boolean due) {
        if (due) {
            DebugStop.inNextMethod();
        }
    }

    private CheckResult replay(Token token, CallLog log) throws Ungradable {
        try (LoadedSubject loaded = loader.load(compiled)) {
            return replay.run(loaded.wrapped(log::observe), token);
        }
    }
}
