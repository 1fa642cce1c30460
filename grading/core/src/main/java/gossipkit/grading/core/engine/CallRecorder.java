package gossipkit.grading.core.engine;

import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.diagram.RecordedCall;
import gossipkit.net.TimerRequest;
import gossipkit.sim.Step;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.Run;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Moment;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Records the calls of a replayed run for a report: each call's number, timers and position in the diagram. */
final class CallRecorder {

    /** A trace keeps only this many events, so a diagram cannot show older calls. */
    private static final int CALLS_MAX = Trace.DEFAULT_CAPACITY;

    /** A flood of timers must not fill the grader's memory. */
    private static final int TIMERS_OF_CALL_MAX = 100;

    private final Deque<Taken> endedCalls = new ArrayDeque<>();
    private final Map<Object, Integer> callCountByRun = new IdentityHashMap<>();
    private int ordinal;
    private List<Integer> brokenOff = List.of();

    /**
     * A call that has ended, as in {@link RecordedCall}. {@code number} is 0 for a query (a read-only call). {@code
     * traced} is the number of events in the simulator's trace at that time, or 0 without a trace.
     */
    private record Taken(
            Object run,
            int number,
            int ordinal,
            Supplier<Moment> moment,
            long traced,
            int object,
            String method,
            List<RecordedCall.Timer> timers,
            Optional<String> fired,
            Optional<RecordedCall.State> state,
            List<String> fields) {}

    /** How many calls have ended, with constructors and queries. */
    int count() {
        return ordinal;
    }

    /** The ordinal of the call that has thrown or returned null, unless the check has gone on with another command. */
    List<Integer> brokenOff() {
        return brokenOff;
    }

    void constructed() {
        ordinal++;
        brokenOff = List.of();
    }

    /** Records a call that has ended. A check may play several runs, and then show an earlier one. */
    void add(
            Run run,
            MemberProbe member,
            Method method,
            Object[] arguments,
            Object result,
            Optional<RecordedCall.State> state,
            List<String> fields) {
        ordinal++;

        boolean query = member.isQuery(method);
        if (isNoAnswer(method, result)) {
            brokenOff = List.of(ordinal);
        } else if (!query) {
            brokenOff = List.of();
        }
        if (query && run instanceof TracedRun) {
            return;
        }
        if (endedCalls.size() == CALLS_MAX) {
            endedCalls.removeFirst();
        }
        long traced = run instanceof TracedRun simulated ? simulated.trace().count() : 0;
        Optional<String> fired = method.getName().equals(Step.TIMER) && arguments != null
                ? Optional.of(String.valueOf(arguments[0]))
                : Optional.empty();
        endedCalls.add(new Taken(
                identity(run),
                query ? 0 : callCountByRun.merge(identity(run), 1, Integer::sum),
                ordinal,
                run.bookmark(),
                traced,
                member.id(),
                method.getName(),
                timers(result),
                fired,
                state,
                fields));
    }

    private static boolean isNoAnswer(Method method, Object result) {
        return result instanceof Throwable
                || result == null && method.getReturnType() != void.class
                || result instanceof List<?> actions && actions.stream().anyMatch(Objects::isNull);
    }

    /** A check may wrap the same trace in a new run. */
    private static Object identity(Run run) {
        return run instanceof TracedRun traced ? traced.trace() : run;
    }

    private static List<RecordedCall.Timer> timers(Object result) {
        Stream<?> actions = result instanceof List<?> list ? list.stream() : Stream.empty();
        return actions.filter(TimerRequest.class::isInstance)
                .map(TimerRequest.class::cast)
                .limit(TIMERS_OF_CALL_MAX)
                .map(timer -> new RecordedCall.Timer(timer.name(), timer.delay()))
                .toList();
    }

    List<RecordedCall> of(Run run) {
        Function<Taken, Moment> moments = run instanceof TracedRun traced
                ? momentsIn(traced)
                : call -> call.moment().get();
        boolean timeIsInCalls =
                !(run instanceof TracedRun) && run.story().unit().equals(Diagram.CALLS);
        List<RecordedCall> calls = new ArrayList<>();
        for (Taken call : endedCalls) {
            if (call.run() == identity(run) && (timeIsInCalls || call.number() > 0)) {
                Moment moment = moments.apply(call);
                calls.add(new RecordedCall(
                        timeIsInCalls ? (int) moment.at() : call.number(),
                        call.ordinal(),
                        moment,
                        call.object(),
                        call.method(),
                        call.timers(),
                        call.fired(),
                        call.state(),
                        call.fields()));
            }
        }
        return calls;
    }

    /** Finds each call's position in one pass over the trace. {@link Run#bookmark} would need a pass per call. */
    private static Function<Taken, Moment> momentsIn(TracedRun run) {
        // A lab may name messages in the order in which it is asked about them, so build the run's event log first.
        run.story();
        List<Moment> momentAfterEvent = new ArrayList<>(List.of(new Moment(-1, 0)));
        int storyEvents = 0;
        for (TraceEvent event : run.trace().events()) {
            boolean isOmittedFromStory = event instanceof TraceEvent.Told action
                    && !(action.action() instanceof TracedRun.OnlyTimers)
                    && run.words().told(action).isEmpty();
            momentAfterEvent.add(new Moment(isOmittedFromStory ? storyEvents : ++storyEvents, event.atMillis()));
        }
        return call -> momentAfterEvent.get(
                (int) Math.max(0, call.traced() - run.trace().dropped()));
    }
}
