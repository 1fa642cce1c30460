package gossipkit.tests.protocol;

import gossipkit.tests.Run;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Records a run in which the check delivers each message itself. Its diagram counts steps instead of milliseconds. */
public final class StepLog implements Run {

    private final String header;
    /** The events are built lazily, because most runs pass and need no diagram. */
    private final List<Supplier<Event>> events = new ArrayList<>();

    private long now;
    private long messageCount;

    /** @param header the settings of the run */
    public StepLog(String header) {
        this.header = header;
    }

    /** The number of the current step. */
    public long now() {
        return now;
    }

    /** The check calls a member. That begins a step. */
    public void called(String member, String call) {
        now++;
        add(new Event.Called(now, member, call, false));
    }

    /** Records a message, and returns its number. {@code to} is empty if nobody has the address. */
    public long sent(String from, Optional<String> to, Supplier<Message> message) {
        long at = now;
        long number = ++messageCount;
        events.add(() -> new Event.Sent(at, number, from, to, message.get()));
        return number;
    }

    /** A message arrives: in the current step if it was sent in it, else in the next. Then a new step begins. */
    public void arrives(long number, long sentAt) {
        now = sentAt == now ? now : now + 1;
        add(new Event.Arrived(now, number));
        now++;
    }

    public void lost(long number) {
        add(new Event.Lost(now, number, "the network drops it"));
    }

    public void add(Event event) {
        events.add(() -> event);
    }

    @Override
    public Story story() {
        return new Story(header, "step", events.stream().map(Supplier::get).toList(), 0, now, Story.Prelude.NONE);
    }

    @Override
    public Supplier<Moment> bookmark() {
        Moment moment = new Moment(events.size(), now);
        return () -> moment;
    }
}
