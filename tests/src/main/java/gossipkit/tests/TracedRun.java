package gossipkit.tests;

import gossipkit.net.TimerRequest;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The run of a simulated cluster. Hand it to {@link Subject#began} before members are called.
 *
 * @param trace what has happened so far
 * @param words how the lab tells it
 * @param alone the only member that is the class under test, if the check plays all others
 */
public record TracedRun(Trace trace, Words words, Optional<String> alone) implements Run {

    private static final Pattern ROUTINE = Pattern.compile("(tick|handleTimer)\\(.*", Pattern.DOTALL);
    private static final Pattern IDLE_NETWORK = Pattern.compile("^\\d+ members(, seed -?\\d+), latency 0 to 0 ms");

    /** A run in which each member is the class under test. */
    public TracedRun(Trace trace, Words words) {
        this(trace, words, Optional.empty());
    }

    /** The same run, in which the check plays all members but that one. */
    public TracedRun withAlone(String member) {
        return new TracedRun(trace, words, Optional.of(member));
    }

    /** In a trace, as the action of a {@link TraceEvent.Told}: a call has returned at most those timers. */
    public record OnlyTimers(List<TimerRequest> timers) {

        private String text() {
            String each = timers.stream()
                    .map(timer -> "the timer \"" + timer.name() + "\" (" + timer.delay() + ")")
                    .sorted()
                    .collect(Collectors.joining(", "));
            return timers.isEmpty() ? "nothing" : "only " + each;
        }
    }

    /** In a trace, as a message: the check hands the member this one, from the member's own address. */
    public record FromItself(Object message) {}

    /** What a lab says of its messages, and of what members tell their applications. */
    public interface Words {

        /** Of which kind a message is, as a page tells kinds apart: the name of its type. */
        default String kind(Object message) {
            return message.getClass().getSimpleName();
        }

        /** A message: the name of its type, and all that it holds. */
        default Message message(Object message, String sender) {
            String kind = kind(message);
            String content = message.toString().substring(kind.length());
            return Message.of(kind, content);
        }

        /** What a member told its application; nothing if that is not worth telling. */
        default Optional<Event> told(TraceEvent.Told told) {
            return Optional.of(new Event.Noted(
                    told.atMillis(), Optional.of(told.member()), told.action().toString(), false));
        }

        /** Which members an event names. */
        default Stream<String> named(TraceEvent event) {
            return switch (event) {
                case TraceEvent.Called called -> Stream.of(called.member());
                case TraceEvent.Sent sent -> Stream.concat(Stream.of(sent.from()), sent.to().stream());
                case TraceEvent.Told told -> Stream.of(told.member());
                case TraceEvent.Crashed crashed -> Stream.of(crashed.member());
                case TraceEvent.Noted noted -> noted.member().stream();
                case TraceEvent.Arrived _, TraceEvent.Lost _ -> Stream.of();
            };
        }

        /** An entry of a member's view; empty to list its fields. A chart shows its first word: {@code ALIVE@5}. */
        @API(status = API.Status.INTERNAL)
        default Optional<String> entry(Object entry) {
            return Optional.empty();
        }

        /** The states with which the texts of {@link #entry} begin, at most four, from healthy to gone. */
        @API(status = API.Status.INTERNAL)
        default List<String> states() {
            return List.of();
        }

        /** The beginning that need not be shown. */
        default Story.Prelude prelude(List<TraceEvent> events) {
            return Story.Prelude.NONE;
        }
    }

    @Override
    public Story story() {
        List<TraceEvent> events = trace.events();
        return new Story(
                header(),
                "ms",
                events.stream().flatMap(this::told).toList(),
                trace.dropped(),
                trace.endMillis(),
                trace.dropped() == 0 ? words.prelude(events) : Story.Prelude.NONE,
                alone.isPresent());
    }

    /** A simulator that only hosts one member has a size and a network that play no part in the run. */
    private String header() {
        return alone.map(member -> IDLE_NETWORK
                        .matcher(trace.header())
                        .replaceFirst(Matcher.quoteReplacement(member) + " with scripted peers$1"))
                .orElse(trace.header());
    }

    @Override
    public Supplier<Moment> bookmark() {
        long count = trace.count();
        long lasted = trace.endMillis();
        return () -> moment(count - trace.dropped(), lasted);
    }

    private Moment moment(long kept, long lasted) {
        if (kept <= 0) {
            return new Moment(trace.dropped() == 0 ? 0 : -1, lasted);
        }
        List<TraceEvent> before = trace.events().subList(0, (int) kept);
        long untold = before.stream()
                .filter(event -> event instanceof TraceEvent.Told
                        && told(event).findAny().isEmpty())
                .count();
        return new Moment(
                (int) (kept - untold),
                Math.max(lasted, before.get(before.size() - 1).atMillis()));
    }

    private Stream<Event> told(TraceEvent event) {
        long at = event.atMillis();
        return switch (event) {
            case TraceEvent.Told told
            when told.action() instanceof OnlyTimers only -> Stream.of(new Event.Returned(at, only.text()));
            case TraceEvent.Told told -> words.told(told).stream();
            case TraceEvent.Called called ->
                Stream.of(new Event.Called(
                        at,
                        called.member(),
                        called.call(),
                        ROUTINE.matcher(called.call()).matches()));
            case TraceEvent.Sent sent -> Stream.of(sent(sent));
            case TraceEvent.Arrived arrived -> Stream.of(new Event.Arrived(at, arrived.number()));
            case TraceEvent.Lost lost -> Stream.of(new Event.Lost(at, lost.number(), lost.why()));
            case TraceEvent.Crashed crashed -> Stream.of(new Event.Crashed(at, crashed.member()));
            case TraceEvent.Noted noted ->
                Stream.of(new Event.Noted(at, noted.member(), noted.what(), noted.isRestart()));
        };
    }

    private Event sent(TraceEvent.Sent sent) {
        Object message = sent.message() instanceof FromItself own ? own.message() : sent.message();
        boolean input = sent.message() instanceof FromItself
                || alone.filter(member -> !member.equals(sent.from())).isPresent()
                        && sent.to().equals(alone);
        return new Event.Sent(
                sent.atMillis(), sent.number(), sent.from(), sent.to(), words.message(message, sent.from()), input);
    }
}
