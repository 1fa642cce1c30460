package gossipkit.grading.debug;

import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.DebugStop;
import gossipkit.grading.remote.testrunner.CallMeter;
import java.util.Optional;

/** The program that {@link DebugSession} starts. One run finds the failing call, and a second one stops there. */
public final class DebuggedRun {

    private final Subjects subjects;
    private final Token token;
    private final CompiledSubject compiled;
    private final CheckCatalogue checks;

    private DebuggedRun(Subjects subjects, Token token, String subject) throws Ungradable {
        this.subjects = subjects;
        this.token = token;
        compiled = StopPoints.in(subjects.compile(subjects.find(subject)));
        checks = CheckCatalogue.of(compiled.lab());
    }

    /**
     * It is a process of its own, so it finds the kit itself.
     *
     * @param arguments a token and a subject
     */
    public static void main(String[] arguments) throws Ungradable {
        new DebuggedRun(new Subjects(KitFolder.find()), Token.parse(arguments[0]), arguments[1]).run();
    }

    private void run() throws Ungradable {
        CallLog log = new CallLog(call -> {});
        CheckResult result;
        PrintedOutput discarded = new PrintedOutput();
        try {
            result = replay(log);
        } finally {
            discarded.close();
        }
        if (compiled.lab().isImported() && CallMeter.debugLastCall()) {
            System.out.println("  The debugger will stop in the last call that the test makes. Ctrl-C cancels.");
            replay(log);
            return;
        }
        Optional<CallLog.Call> failing = log.failing(result.failure().flatMap(Failure::about));
        if (failing.isEmpty()) {
            System.out.println("  Nothing to debug: this run does not call your class.");
            return;
        }
        CallLog.Call stop = failing.get();
        System.out.println("  The debugger will stop in the " + (result.passed() ? "last" : "failing") + " call: "
                + stop.name() + " of " + stop.object() + ". Ctrl-C cancels.");
        replay(new CallLog(call -> stopIf(call.number() == stop.number())));
    }

    private static void stopIf(boolean due) {
        if (due) {
            DebugStop.inNextMethod();
        }
    }

    private CheckResult replay(CallLog log) throws Ungradable {
        try (LoadedSubject loaded = subjects.load(compiled)) {
            return new Replay(checks, new KillSwitch(KillSwitch.limit())).run(loaded.wrapped(log::observe), token);
        }
    }
}
