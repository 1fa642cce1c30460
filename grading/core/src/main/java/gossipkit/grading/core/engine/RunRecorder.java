package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.diagram.CallOutput;
import gossipkit.grading.core.diagram.RecordedCall;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.result.StateTable;
import gossipkit.grading.remote.host.CallName;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.Printed;
import gossipkit.tests.Holdings;
import gossipkit.tests.Run;
import gossipkit.tests.Subject;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Takes down a run that is repeated for a reader: its calls, what each printed, and what the member held at the end. */
public final class RunRecorder implements AutoCloseable {

    private static final int PRINTS_MAX = 500;

    /** So many characters fit into the bytes that a sandbox passes on, so both isolations show the same. */
    private static final int CHARS_MAX = Limits.PRINTED_BYTES_OF_CALL / 4;

    private final Printed printed = new Printed(0, System.out);
    private final Deque<Taken> prints = new ArrayDeque<>();
    private final CallRecorder numbered = new CallRecorder();
    private final Map<InvocationHandler, MemberProbe> probes = new IdentityHashMap<>();
    private final Map<MemberProbe, Map<String, String>> held = new IdentityHashMap<>();
    private final int statesFrom;
    private CallStory calls = new CallStory();
    private long rehearsals = Subject.rehearsals();

    /** @param run a check may begin several, and only the last one is shown */
    private record Taken(Run run, Supplier<Moment> moment, String object, String call, String text) {}

    public RunRecorder() {
        this(Integer.MAX_VALUE);
    }

    /** @param statesFrom from the call with this ordinal on, each object is asked what it holds */
    RunRecorder(int statesFrom) {
        this.statesFrom = statesFrom;
        Holdings.takeOffer();
    }

    /** A constructor has returned, or thrown. */
    void made(String object, String call) {
        if (rehearsals != Subject.rehearsals()) {
            rehearsals = Subject.rehearsals();
            calls = new CallStory();
        }
        if (run() == calls) {
            // Nothing else tells that the check has turned to other objects.
            Holdings.takeOffer();
        }
        calls.made(object);
        numbered.constructed();
        takePrinted(object, call);
    }

    /** The calls of that new object will be reported. */
    void watch(InvocationHandler target, Part part) {
        MemberProbe probe = new MemberProbe(numbered.count(), part, target);
        probes.put(target, probe);
        readState(probe);
    }

    /** What the object held when it was last asked, and what it holds now. */
    private Optional<RecordedCall.State> readState(MemberProbe probe) {
        Optional<Map<String, String>> now = numbered.count() < statesFrom ? Optional.empty() : probe.read();
        return Optional.ofNullable(held.put(probe, now.orElse(null)))
                .flatMap(before -> now.map(after -> new RecordedCall.State(before, after)));
    }

    /** A call has returned that result, or thrown it. */
    void called(InvocationHandler target, String object, Method method, Object[] arguments, Object result) {
        calls.add(object, method, arguments, result);
        takePrinted(object, CallName.of(method, arguments));
        MemberProbe probe = probes.get(target);
        Optional<RecordedCall.State> state = Optional.empty();
        if (probe.isQuery(method)) {
            state = Optional.ofNullable(held.get(probe)).map(same -> new RecordedCall.State(same, same));
        } else if (result instanceof Throwable) {
            held.remove(probe);
        } else {
            state = readState(probe);
        }
        numbered.add(run(), probe, method, arguments, result, state);
    }

    /** One try of an ordinary test is over, and the next has a story of its own. */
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

    private Run run() {
        return Subject.lastRun().orElse(calls);
    }

    /** What has happened. The subject's results are asked for their text, so only a guarded thread may call it. */
    Run finish() {
        if (run() != calls) {
            return run();
        }
        Story story = calls.story();
        return () -> story;
    }

    /** The run up to the answer of the call that is under way. Ask the result once the run is over. */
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
        return event instanceof Event.Called
                || event instanceof Event.Sent sent && sent.input()
                || event instanceof Event.Arrived && !story.alone();
    }

    /** The calls of the last run. Only a guarded thread may ask. */
    List<RecordedCall> calls() {
        return numbered.of(run());
    }

    /** What the last calls of that run have printed. */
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

    /** What the lab offers to show of the member. This calls the member, so ask it last. */
    Optional<StateTable> state() {
        try {
            return Holdings.takeOffer().map(Supplier::get).flatMap(StateTable::of);
        } catch (GraderFault fault) {
            throw fault;
        } catch (Throwable unanswered) {
            // The class may throw in a view that is not written yet. Its failure stands without the table.
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        printed.uninstall();
    }
}
