package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import gossipkit.net.TimerRequest;
import gossipkit.tests.Subject;
import gossipkit.tests.story.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** A tiny lab. A member reports each line that it hears, and sends the line "again" back. */
public interface Chat {

    Protocol<Chat> PROTOCOL = Protocol.of(
                    Chat.class,
                    Record.class,
                    (self, random, clock) -> new Member(random, clock),
                    (member, from, line) -> member.hear(from, (Line) line))
            .withTimers(Chat::ring);

    List<Record> say(String text, int... to);

    List<Record> hear(Address from, Line line);

    /** A timer reports its name. The timer "loop" sets itself again at once. */
    List<Record> ring(String name);

    long draw();

    record Line(String text) {}

    record Send(Address to, Line message) implements Outgoing {}

    record Timer(String name, Duration delay) implements TimerRequest {}

    record Heard(String text, Instant at) {}

    static Send send(int to, String text) {
        return new Send(Nodes.address(to), new Line(text));
    }

    static List<String> heard(ActionList actions) {
        return actions.ofType(Heard.class).stream().map(Heard::text).toList();
    }

    /** What the diagram of the last run shows. */
    static List<Event> events() {
        return Subject.lastRun().orElseThrow().story().events();
    }

    record Member(RandomGenerator random, InstantSource clock) implements Chat {

        @Override
        public List<Record> say(String text, int... to) {
            return IntStream.of(to).<Record>mapToObj(node -> send(node, text)).toList();
        }

        @Override
        public List<Record> hear(Address from, Line line) {
            return List.of(
                    line.text().equals("again") ? new Send(from, line) : new Heard(line.text(), clock.instant()));
        }

        @Override
        public List<Record> ring(String name) {
            return List.of(name.equals("loop") ? new Timer(name, Duration.ZERO) : new Heard(name, clock.instant()));
        }

        @Override
        public long draw() {
            return random.nextLong();
        }
    }
}
