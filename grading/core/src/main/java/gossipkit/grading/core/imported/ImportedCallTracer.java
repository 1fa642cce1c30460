package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.diagram.RecordedCall;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.engine.TestFailure;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.testrunner.CallMeter;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Trace;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.CheckRunner;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reruns a test of an imported lab to record its calls, for reports and debugging. No score depends on it. */
public record ImportedCallTracer(LoadedSubject subject, KillSwitch killSwitch) {
    private static final int FOLDED_CALLS_MIN = 4;

    /** Adds the calls that a rerun of the test records. A hidden test, or one that ends differently, gets none. */
    CheckResult addTo(CheckResult result) {
        if (result.check().hidden()) {
            return result;
        }
        Trace trace = trace(result);
        List<Event> events = new ArrayList<>();
        List<RecordedCall> calls = new ArrayList<>();
        int omittedCalls = trace.calls() - trace.lines().size();
        int shownUpTo = 0;
        for (String line : trace.lines()) {
            int number = omittedCalls + calls.size() + 1;
            if (number > shownUpTo) {
                shownUpTo = number + foldedAfter(trace.lines(), calls.size());
                String repeats = shownUpTo > number ? " (the same up to call " + shownUpTo + ")" : "";
                events.add(new Event.Called(number, "your code", line + repeats, false));
            }
            Moment moment = new Moment(events.size(), number);
            calls.add(new RecordedCall(
                    number,
                    trace.before() + number,
                    moment,
                    0,
                    "",
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of()));
        }
        Story story = new Story("", Diagram.CALLS, events, omittedCalls, trace.calls(), Story.Prelude.NONE);
        return calls.isEmpty() ? result : result.withRun(() -> story).withCalls(calls);
    }

    /** How many identical calls after {@code index} are folded into its line of the report. Never the last call. */
    private static int foldedAfter(List<String> lines, int index) {
        int equal = (int) lines.subList(index, lines.size() - 1).stream()
                .takeWhile(lines.get(index)::equals)
                .count();
        return equal < FOLDED_CALLS_MIN ? 0 : equal - 1;
    }

    /** The calls that led to a result; none if its run cannot be repeated. */
    public Trace trace(CheckResult result) {
        // A result has no run if its process or thread was lost.
        if (result.run().isEmpty() || killSwitch.hasHadEnough()) {
            return Trace.NONE;
        }
        Ending graded = ((LinkedSubject) subject.instances())
                .lastEndings()
                .get(result.check().id());
        if (graded != null && graded.message().equals(CallMeter.TOO_SLOW)) {
            // The last call differs from run to run, and a rerun would wait for the whole timeout again.
            return Trace.NONE;
        }
        try {
            CheckAnswer again = repeat(result);
            boolean same = graded != null
                    && comparableText(graded).equals(comparableText(again.ending()))
                    && result.passed() == (again.ending().kind() == CheckAnswer.Kind.PASSED);
            return same && again.trace().lines().size() <= Trace.LINES_MAX ? again.trace() : Trace.NONE;
        } catch (HostGone givenUp) {
            return Trace.NONE;
        } catch (GraderFault fault) {
            // The result is already complete, so a fault while tracing must not discard it.
            fault.told();
            return Trace.NONE;
        }
    }

    /** Repeats the run in this process, and stops a debugger in that call (from 1, over all cases of the test). */
    public void debug(CheckResult result, int call) {
        ((LinkedSubject) subject.instances())
                .answers(result.token().orElseThrow().seed())
                .keySet()
                .removeIf(CheckRequest::traced);
        CheckRunner.debug(result.check().testName(), call);
        System.out.print(new String(repeat(result).printed(), StandardCharsets.UTF_8));
    }

    private CheckAnswer repeat(CheckResult result) {
        long seed = result.token().orElseThrow().seed();
        return ImportedRun.classRun(result.check(), (LinkedSubject) subject.instances(), seed, killSwitch)
                .traced(SuiteSettings.explaining().shrinkTriesMax());
    }

    /** Tracing renumbers the local variables, which the JVM names in a NullPointerException. */
    private static String comparableText(Ending ending) {
        return TestFailure.text(ending.message(), ending.testPlace().text()).replaceAll("<local\\d+>", "");
    }
}
