package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.tests.Run;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Message.Claim;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The calls of a run as a story, for checks that tell none of their own: a line for each call, and an arrow where an
 * object is given what another has returned.
 */
final class CallStory implements Run {

    private static final int CALLS_MAX = 5_000;

    private final Deque<Call> calls = new ArrayDeque<>();
    private final Map<Object, String> owners = new IdentityHashMap<>();
    private final Set<String> successors = new HashSet<>();
    private long dropped;

    /**
     * A call.
     *
     * @param result what it returned, or a {@link Throwable} that it threw; null if nothing
     * @param given what another object has returned, if it was given such a thing
     * @param first whether it is the first call of an object that has the name of an earlier one
     */
    private record Call(
            String object, String method, List<Object> arguments, Object result, Optional<Given> given, boolean first) {

        String text() {
            String values = arguments.stream().map(Legible::value).collect(Collectors.joining(", "));
            return method + "(" + values + ")" + outcome();
        }

        /** An arrow tells the whole call if nothing else was given. */
        boolean isArrow() {
            return given.isPresent() && arguments.size() == 1;
        }

        /** How many events tell it. */
        int events() {
            return (first ? 1 : 0) + (given.isPresent() ? 2 : 0) + (isArrow() ? 0 : 1);
        }

        private String outcome() {
            if (result instanceof EndlessCall) {
                return " was stopped";
            }
            if (result instanceof Throwable thrown) {
                return " threw " + Thrown.of(thrown).text();
            }
            return result == null ? "" : " -> " + Legible.value(result);
        }
    }

    /** @param from who returned it last */
    private record Given(String from, Object value) {}

    /** An object was made. If another one of that name was called before, the story tells where it takes over. */
    void made(String object) {
        if (calls.stream().anyMatch(call -> call.object().equals(object))) {
            successors.add(object);
        }
    }

    /** An object was called. The newest calls are kept: the failure is among them. */
    void add(String object, Method method, Object[] arguments, Object result) {

        if (calls.size() == CALLS_MAX) {
            calls.removeFirst();
            dropped++;
        }
        List<Object> values = arguments == null ? List.of() : Arrays.asList(arguments);
        boolean first = successors.remove(object);
        calls.add(new Call(object, method.getName(), values, asItIsNow(result), given(object, values), first));
        if (result != null) {
            owners.put(result, object);
        }
    }

    /** Elements without an order: their text has one, so that it is the same in each process. */
    private record Unordered(List<?> elements) {

        @Override
        public String toString() {
            return elements.stream().map(Legible::value).sorted().toList().toString();
        }
    }

    /** A collection may change with the object that returned it. */
    private static Object asItIsNow(Object result) {
        if (result instanceof Set<?> elements) {
            return new Unordered(new ArrayList<>(elements));
        }
        return result instanceof Collection<?> elements ? new ArrayList<>(elements) : result;
    }

    /** What another object has returned. */
    private Optional<Given> given(String object, List<Object> arguments) {
        return arguments.stream()
                .filter(value -> owners.containsKey(value) && !owners.get(value).equals(object))
                .map(value -> new Given(owners.get(value), value))
                .findFirst();
    }

    /** The story so far. What the subject returned is asked for its text, so only a guarded thread may call it. */
    @Override
    public Story story() {
        List<Event> events = new ArrayList<>();
        long number = dropped;
        for (Call call : calls) {
            tell(call, ++number, events);
        }
        return new Story("", Diagram.CALLS, events, dropped, number, Story.Prelude.NONE);
    }

    @Override
    public Supplier<Moment> bookmark() {
        long number = dropped + calls.size();
        return () -> new Moment(
                number < dropped
                        ? -1
                        : calls.stream()
                                .limit(number - dropped)
                                .mapToInt(Call::events)
                                .sum(),
                number);
    }

    private static void tell(Call call, long number, List<Event> events) {
        if (call.first()) {
            events.add(new Event.Noted(number, Optional.of(call.object()), "a new object takes its place", true));
        }
        call.given().ifPresent(given -> {
            String told = Legible.value(given.value()) + (call.isArrow() ? call.outcome() : "");
            Optional<String> to = Optional.of(call.object());
            events.add(new Event.Sent(number, number, given.from(), to, message(call.method(), told), call.isArrow()));
            events.add(new Event.Arrived(number, number));
        });
        if (!call.isArrow()) {
            events.add(new Event.Called(number, call.object(), call.text(), false));
        }
    }

    private static Message message(String method, String told) {
        return new Message(method, method, List.of(new Claim("", told, false)), List.of(), true, false);
    }
}
