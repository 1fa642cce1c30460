package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.diagram.CallOutput;
import gossipkit.grading.core.diagram.FailedStep;
import gossipkit.grading.core.diagram.RecordedCall;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.StateTable;
import gossipkit.grading.remote.host.CallName;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.Printed;
import gossipkit.tests.Holdings;
import gossipkit.tests.Run;
import gossipkit.tests.RunState;
import gossipkit.tests.Subject;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Records a run that is replayed for a report: its calls, what each printed, and the members' states. */
public final class RunRecorder implements AutoCloseable {

    private static final int PRINTS_MAX = 500;

    /** This many characters fit into the output that a sandbox passes on, so reports are the same without one. */
    private static final int CHARS_MAX = Limits.PRINTED_BYTES_OF_CALL / 4;

    private final Printed printed = new Printed(0, System.out);
    private final Deque<Taken> prints = new ArrayDeque<>();
    private final CallRecorder callRecorder = new CallRecorder();
    private final Map<InvocationHandler, MemberProbe> probes = new IdentityHashMap<>();
    private final Map<MemberProbe, Map<String, String>> lastStates = new IdentityHashMap<>();
    private final Set<MemberProbe> readWithoutWords = new HashSet<>();
    private final int firstCallWithState;
    private final Set<Integer> callsWithFields;
    private final FieldProbe fields = new FieldProbe();
    /** Stands in for the run if the check logs none of its own. */
    private CallStory calls = new CallStory();

    private long rehearsals = Subject.rehearsals();

    /** The text that one call printed. It names its run, since a check may begin several and only the last is shown. */
    private record Taken(Run run, Supplier<Moment> moment, String object, String call, String text) {}

    /** Records calls and output, but reads no states. */
    public RunRecorder() {
        this(Integer.MAX_VALUE, Set.of());
    }

    /**
     * @param firstCallWithState the ordinal of the first call after which the called object's state is read
     * @param callsWithFields the ordinals of the calls around which the object's own fields are read
     */
    RunRecorder(int firstCallWithState, Set<Integer> callsWithFields) {
        this.callsWithFields = callsWithFields;
        this.firstCallWithState = firstCallWithState;
        Holdings.takeOffer();
    }

    /** A constructor has returned, or thrown. */
    void made(String object, String call) {
        // A rehearsal is a history that the check has played without failing. The report omits its calls.
        if (rehearsals != Subject.rehearsals()) {
            rehearsals = Subject.rehearsals();
            calls = new CallStory();
        }
        if (run() == calls) {
            // A new object is the only sign that the check has moved on, so drop any state table that it offered.
            Holdings.takeOffer();
        }
        calls.made(object);
        callRecorder.constructed();
        RunState.current().recorded(callRecorder.count(), false);
        takePrinted(object, call);
    }

    void watch(InvocationHandler target, Part part) {
        MemberProbe probe = new MemberProbe(callRecorder.count(), part, target);
        probes.put(target, probe);
        readState(probe);
    }

    private Optional<RecordedCall.State> readState(MemberProbe probe) {
        if (words().isEmpty()) {
            readWithoutWords.add(probe);
        } else if (readWithoutWords.remove(probe)) {
            lastStates.computeIfPresent(probe, (same, last) -> probe.reworded(last, words().orElseThrow()));
        }
        Optional<Map<String, String>> now =
                callRecorder.count() < firstCallWithState ? Optional.empty() : probe.read(words());
        return Optional.ofNullable(lastStates.put(probe, now.orElse(null)))
                .flatMap(before -> now.map(after -> new RecordedCall.State(before, after)));
    }

    /** A call is about to begin. */
    void calling(InvocationHandler target) {
        takePrintedByCheck();
        if (readsFields()) {
            // What has changed so far is the work of other calls.
            fields.changes(target);
        }
    }

    private boolean readsFields() {
        return callsWithFields.contains(callRecorder.count() + 1);
    }

    /** Records a call that has ended. {@code result} is what it returned or threw. */
    void called(InvocationHandler target, String object, Method method, Object[] arguments, Object result) {
        calls.add(object, method, arguments, result);
        takePrinted(object, CallName.of(method, arguments));
        // Where an error such as a stack overflow stops a call is chance, and so are the fields then.
        List<String> changes = readsFields() && !(result instanceof Error) ? fields.changes(target) : List.of();
        MemberProbe probe = probes.get(target);
        Optional<RecordedCall.State> state = Optional.empty();
        if (probe.isQuery(method)) {
            state = Optional.ofNullable(lastStates.get(probe)).map(same -> new RecordedCall.State(same, same));
        } else if (result instanceof Throwable) {
            lastStates.remove(probe);
        } else {
            state = readState(probe);
        }
        callRecorder.add(run(), probe, method, arguments, result, state, changes);
        RunState.current().recorded(callRecorder.count(), !probe.isQuery(method));
    }

    /** Starts a new list of calls for the next try of an ordinary test. */
    void restart() {
        calls = new CallStory();
    }

    /** What was printed since the last call has ended comes from the check. */
    void takePrintedByCheck() {
        takePrinted(CallName.NAMELESS, CallOutput.CHECK);
    }

    private void takePrinted(String object, String call) {
        String all = new String(printed.takeRecent(), StandardCharsets.UTF_8);
        String text = all.length() <= CHARS_MAX ? all : all.substring(0, Harmless.endAt(all, CHARS_MAX)) + "...";
        if (!text.isBlank()) {
            if (prints.size() == PRINTS_MAX) {
                prints.removeFirst();
            }
            prints.add(new Taken(run(), run().bookmark(), object, call, text));
        }
    }

    private Optional<TracedRun.Words> words() {
        return run() instanceof TracedRun traced ? Optional.of(traced.words()) : Optional.empty();
    }

    private Run run() {
        return Subject.lastRun().orElse(calls);
    }

    /** The recorded run. This calls toString on the subject's results, so only a guarded thread may call it. */
    Run finish() {
        if (run() != calls) {
            return run();
        }
        Story story = calls.story();
        return () -> story;
    }

    /** The run up to the answer of the current call. Call the supplier only after the run has ended. */
    public Supplier<Story> untilAnswer() {
        Run run = run();
        boolean notedOnReturn = run == calls;
        Supplier<Moment> bookmark = run.bookmark();
        return () -> {
            Story whole = run.story();
            long end = bookmark.get().at() + (notedOnReturn ? 1 : 0);
            int before = Math.max(0, bookmark.get().events());
            long answer = whole.events().stream()
                    .skip(before)
                    .takeWhile(event -> event.at() <= end && (notedOnReturn || !beginsCall(event, whole)))
                    .count();
            List<Event> events = whole.events().subList(0, before + (int) answer);
            Story.Prelude prelude = whole.prelude().events() < events.size() ? whole.prelude() : Story.Prelude.NONE;
            return new Story(whole.header(), whole.unit(), events, whole.earlier(), end, prelude, whole.alone());
        };
    }

    private static boolean beginsCall(Event event, Story story) {
        return switch (event) {
            case Event.Called _ -> true;
            case Event.Sent sent -> sent.input();
            case Event.Arrived _ -> !story.alone();
            case Event.Returned _, Event.Lost _, Event.Changed _, Event.Crashed _, Event.Noted _ -> false;
        };
    }

    /** The calls of the last run. Only a guarded thread, which enforces the limits on a subject, may call this. */
    List<RecordedCall> calls() {
        return callRecorder.of(run());
    }

    /** What the diagram marks if the run ends in that way. Empty if the calls were made in another process. */
    Optional<FailedStep> failedStep(Optional<Diagnosis> ending) {
        if (callRecorder.count() == 0) {
            return Optional.empty();
        }
        Optional<FailedStep> blamed = ending.flatMap(found -> found.outcome() == Outcome.FAILED
                ? found.failure().step()
                : Optional.of(new FailedStep(callRecorder.brokenOff())));
        return Optional.of(blamed.orElse(new FailedStep(List.of())));
    }

    /** The most recent output of the last run. */
    List<CallOutput> prints() {
        takePrintedByCheck();
        return prints.stream()
                .filter(taken -> taken.run() == run())
                .map(taken -> new CallOutput(
                        taken.moment().get(),
                        Optional.of(taken.object()).filter(name -> !name.equals(CallName.NAMELESS)),
                        taken.call(),
                        taken.text()))
                .filter(print -> print.moment().events() >= 0)
                .toList();
    }

    /** The member's state table, if the check offers one. This calls the member, so use it last. */
    Optional<StateTable> state() {
        try {
            return Holdings.takeOffer().map(Supplier::get).flatMap(StateTable::of);
        } catch (GraderFault fault) {
            throw fault;
        } catch (Throwable unanswered) {
            // The subject may throw in an unfinished query. The failure is then reported without the table.
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        printed.uninstall();
    }
}
