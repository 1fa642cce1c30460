package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Message;
import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A message on its way, to one member or, in one call, to several.
 *
 * @param from its sender
 * @param to its receivers, or none if nobody has that address
 * @param message what it says
 * @param fate what became of it, unless it arrived
 * @param dropped whether the network has lost it
 * @param arrivals when it arrived, if that was later than it was sent
 * @param input whether the check hands it to its receiver
 */
record Arrow(
        String from,
        List<String> to,
        Message message,
        String fate,
        boolean dropped,
        List<Long> arrivals,
        boolean input) {

    boolean isLost() {
        return to.isEmpty() || dropped;
    }

    boolean isToItself() {
        return to.equals(List.of(from));
    }

    /** Whether it is what a cluster sends when there is nothing to say. */
    boolean isQuiet() {
        return fate.isEmpty() && message.routine();
    }

    String label() {
        return message.label();
    }

    /** Whether it says something of that member, asks after it, or is its answer or the answer to it. */
    boolean isAbout(String member) {
        return message.concerns(member) || message.personal() && (from.equals(member) || to.contains(member));
    }

    /** What another message may repeat, under another number. */
    Object content() {
        return List.of(message.kind(), to, message.claims(), isLost());
    }

    /** Whether the other is one more copy, for somebody else. */
    boolean mayShareWith(Arrow other) {
        return from.equals(other.from)
                && message.equals(other.message)
                && fate.equals(other.fate)
                && !input
                && !other.input
                && !isLost()
                && !isToItself()
                && !other.isToItself()
                && other.to.stream().noneMatch(to::contains);
    }

    Arrow and(Arrow other) {
        return new Arrow(from, both(to, other.to), message, fate, dropped, both(arrivals, other.arrivals), input);
    }

    private static <T> List<T> both(List<T> some, List<T> more) {
        return new ArrayList<>(Stream.concat(some.stream(), more.stream()).toList());
    }

    /** Whether those columns suffice to draw it. */
    boolean isSeenBy(List<String> columns) {
        return columns.contains(from) && (to.isEmpty() || to.stream().anyMatch(columns::contains));
    }

    /** The arrow in words. */
    String told() {
        if (input) {
            return "receives " + label() + " from " + (isToItself() ? "its own address" : from);
        }
        return "sends " + label() + " to " + (isToItself() ? "itself" : to.isEmpty() ? "nobody" : Names.of(to));
    }

    /** What the drawing does not say, to a reader who sees the columns of those members. */
    String text(List<String> seen) {
        boolean drawn = isSeenBy(seen) && !isToItself();
        List<String> unseen =
                to.stream().filter(member -> !seen.contains(member)).toList();
        String arrived = arrivals.stream().map(Object::toString).collect(Collectors.joining(", "));
        return Row.joined(
                drawn ? "" : told(),
                !drawn || unseen.isEmpty() ? "" : "also to " + Names.of(unseen),
                fate,
                arrived.isEmpty() ? "" : "arrives " + arrived,
                message.text());
    }
}
