package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Sealed;
import gossipkit.tests.Contrast;
import gossipkit.tests.Run;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Message.Claim;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What happens in a scene, told as it happens: who seals what, who brings it to whom, and what the gate says. */
final class Tale implements Run {

    private static final int TEXT_BYTES_MAX = 300;

    private final String header;
    private final Time time;

    /** Put into words only if somebody reads the story. */
    private final List<Supplier<Event>> events = new ArrayList<>();

    Tale(String header, Time time) {
        this.header = header;
        this.time = time;
    }

    @Override
    public Story story() {
        return new Story(
                header,
                "ms",
                events.stream().map(Supplier::get).toList(),
                0,
                time.sinceBeginMillis(),
                Story.Prelude.NONE);
    }

    /** A call is told when it has returned, so it is the next event. */
    @Override
    public Supplier<Moment> bookmark() {
        int before = events.size();
        long at = time.sinceBeginMillis();
        return () -> new Moment(Math.min(before + 1, events.size()), at);
    }

    /** @param answer what the gate said, or that it threw */
    void brought(String from, String to, Sealed message, Supplier<MessageProvenance> source, String answer) {
        long at = time.sinceBeginMillis();
        long number = events.size();
        events.add(() -> {
            MessageProvenance real = source.get();
            String label = (real.forged() ? "forged " : "") + message.number();
            String words = "says " + text(message.payload()) + " -> " + answer + real.remark();
            Claim claim = new Claim(message.origin(), words, false);
            Message told = new Message("Sealed", label, List.of(claim), List.of(), true, false);
            return new Event.Sent(at, number, from, Optional.of(to), told);
        });
        add(new Event.Arrived(at, number));
    }

    void called(String member, String call) {
        add(new Event.Called(time.sinceBeginMillis(), member, call, false));
    }

    void noted(String member, String note) {
        add(new Event.Noted(time.sinceBeginMillis(), Optional.of(member), note, true));
    }

    private void add(Event event) {
        events.add(() -> event);
    }

    /** {@code bob's message 7, brought by carol}. */
    static String name(Sealed message, String from) {
        return Contrast.element(message.origin()) + "'s message " + message.number()
                + (from.equals(message.origin()) ? "" : ", brought by " + from);
    }

    /** {@code "node3 leaves"}; a payload that is long or no text is told by its size. */
    static String text(Bytes payload) {
        String text = new String(payload.toArray(), StandardCharsets.UTF_8);
        return payload.size() <= TEXT_BYTES_MAX && Bytes.utf8(text).equals(payload)
                ? '"' + text + '"'
                : payload.size() + " bytes";
    }
}
