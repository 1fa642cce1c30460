package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Event;
import gossipkit.tests.story.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Matches the recorded calls of a run with the events in its {@link Story}, the check's own log of the run. It also
 * finds the call that set each timer. Diagrams use both.
 */
final class StoryCallMatcher {

    private final List<Event> events;
    private final Set<Integer> blamed;
    private final Map<Long, Integer> sendIndexByMessage = new HashMap<>();
    private final Map<Integer, Call> byEvent = new TreeMap<>();
    private final Map<TimerKey, List<Pending>> pending = new HashMap<>();

    /** A {@link DiagramCall} with raw texts. Only the few calls that are drawn need to be made safe to print. */
    record Call(
            int number,
            boolean blamed,
            String member,
            String timers,
            boolean setsTimer,
            Optional<Integer> setBy,
            Optional<RecordedCall.State> state,
            List<String> fields) {

        List<String> forgotten() {
            return state.map(RecordedCall.State::forgotten).orElse(List.of());
        }

        /** Whether it needs a row even if it has returned nothing. */
        boolean isNotable() {
            return blamed || !timers.isEmpty() || !forgotten().isEmpty();
        }
    }

    private record TimerKey(int object, String name) {}

    private record Pending(int call, long setAt, Duration delay) {

        boolean isDue(long now) {
            return delay.compareTo(Duration.ofMillis(now - setAt)) <= 0;
        }
    }

    private StoryCallMatcher(Story story, List<Integer> blamed) {
        this.blamed = new HashSet<>(blamed);
        events = story.events();
        for (int index = 0; index < events.size(); index++) {
            if (events.get(index) instanceof Event.Sent sent) {
                sendIndexByMessage.put(sent.number(), index);
            }
        }
    }

    /** The calls that appear in the story, by the index of their event. */
    static Map<Integer, Call> of(Story story, List<RecordedCall> calls) {
        return of(story, calls, List.of());
    }

    /** @param blamed the ordinals of the calls that are at fault */
    static Map<Integer, Call> of(Story story, List<RecordedCall> calls, List<Integer> blamed) {
        StoryCallMatcher matched = new StoryCallMatcher(story, blamed);
        calls.stream()
                .filter(call -> call.moment().events() > 0
                        && call.moment().events() <= story.events().size())
                .collect(Collectors.groupingBy(call -> call.moment().events() - 1, TreeMap::new, Collectors.toList()))
                .forEach(matched::match);
        return matched.byEvent;
    }

    /** A check may make calls that it does not log, so several calls can belong to one event. */
    private void match(int index, List<RecordedCall> calls) {
        Event event = events.get(index);
        switch (event) {
            case Event.Called called -> {
                RecordedCall first = calls.stream()
                        .filter(call -> called.call().startsWith(call.method()))
                        .findFirst()
                        .orElse(calls.get(0));
                add(
                        index,
                        called.member(),
                        calls.stream()
                                .filter(call -> call.object() == first.object()
                                        && call.method().equals(first.method()))
                                .toList());
            }
            case Event.Sent sent -> {
                // Some stories log a message only after its receiver has returned, so the last call is the delivery.
                sent.to().ifPresent(member -> add(index, member, List.of(calls.getLast())));
            }
            case Event.Arrived arrived
            when sendIndexByMessage.containsKey(arrived.number()) -> {
                int sendIndex = sendIndexByMessage.get(arrived.number());
                Event.Sent sent = (Event.Sent) events.get(sendIndex);
                sent.to().ifPresent(member -> add(sent.input() ? sendIndex : index, member, calls.subList(0, 1)));
            }
            case Event.Returned _, Event.Arrived _, Event.Lost _, Event.Changed _, Event.Crashed _, Event.Noted _ -> {}
        }
    }

    /** @param calls more than one if the event sums up a series, such as a put for each key */
    private void add(int index, String member, List<RecordedCall> calls) {
        RecordedCall call = calls.get(0);
        long now = events.get(index).at();
        Optional<Pending> fired = call.fired().flatMap(name -> removeEarliestDue(pendingTimers(call, name), now));
        List<String> timers = new ArrayList<>();
        fired.ifPresent(timer -> timers.add("this timer was set at " + timer.setAt() + " for " + timer.delay()));
        for (RecordedCall.Timer timer : call.timers()) {
            pendingTimers(call, timer.name()).add(new Pending(call.number(), now, timer.delay()));
            timers.add("sets timer \"" + timer.name() + "\" for " + timer.delay());
        }
        Optional<RecordedCall.State> last = calls.getLast().state();
        Optional<RecordedCall.State> state =
                call.state().flatMap(first -> last.map(end -> new RecordedCall.State(first.before(), end.after())));
        byEvent.put(
                index,
                new Call(
                        call.number(),
                        calls.stream().map(RecordedCall::ordinal).anyMatch(blamed::contains),
                        member,
                        String.join("; ", timers),
                        !call.timers().isEmpty(),
                        fired.map(Pending::call),
                        state,
                        // One call's changes would be taken for those of the whole series.
                        calls.size() == 1 ? call.fields() : List.of()));
    }

    private List<Pending> pendingTimers(RecordedCall call, String name) {
        return pending.computeIfAbsent(new TimerKey(call.object(), name), key -> new ArrayList<>());
    }

    /** Empty if none is due: a check may fire a timer early, or one that was never set. */
    private static Optional<Pending> removeEarliestDue(List<Pending> timers, long now) {
        Optional<Pending> first = timers.stream()
                .filter(timer -> timer.isDue(now))
                .min(Comparator.comparing(timer -> timer.delay().plusMillis(timer.setAt())));
        first.ifPresent(timers::remove);
        return first;
    }
}
