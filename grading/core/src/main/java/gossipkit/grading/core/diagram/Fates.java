package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What became of each message of a run. Looked up by number only, so the order of the maps does not matter. */
final class Fates {

    private final Map<Long, Event.Sent> sends = new HashMap<>();
    private final Map<Long, Long> arrivals = new HashMap<>();
    private final Map<Long, String> losses = new HashMap<>();

    Fates(List<Event> events) {
        for (Event event : events) {
            switch (event) {
                case Event.Sent sent -> sends.put(sent.number(), sent);
                case Event.Arrived arrived -> arrivals.put(arrived.number(), arrived.at());
                case Event.Lost lost -> losses.put(lost.number(), lost.why());
                case Event.Called _, Event.Returned _, Event.Changed _, Event.Crashed _, Event.Noted _ -> {}
            }
        }
    }

    /** Empty if the story no longer reaches back so far. */
    Optional<Event.Sent> sent(Event.Arrived arrived) {
        return Optional.ofNullable(sends.get(arrived.number()));
    }

    Arrow arrow(Event.Sent sent) {
        String lost = losses.get(sent.number());
        Optional<Long> arrival = Optional.ofNullable(arrivals.get(sent.number()));
        String fate = lost != null ? "lost: " + lost : arrival.isEmpty() ? "still under way" : "";
        List<Long> later =
                arrival.filter(at -> lost == null && at != sent.at()).stream().toList();
        return new Arrow(
                sent.from(), sent.to().stream().toList(), sent.message(), fate, lost != null, later, sent.input());
    }
}
