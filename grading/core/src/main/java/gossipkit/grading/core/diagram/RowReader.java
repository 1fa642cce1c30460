package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Event;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads the events of a run into rows: a call and the first thing it leads to share one, and so do its messages of one
 * content, and what a member comes to believe at one instant.
 */
final class RowReader {

    private static final Event.Called NOTHING = new Event.Called(0, "", "", true);

    private final Fates fates;
    private final List<Row> rows = new ArrayList<>();
    private Set<String> down = Set.of();
    private Event.Called pending;
    private int pendingNumber;
    private int number;

    private RowReader(Fates fates) {
        this.fates = fates;
    }

    /**
     * The rows of a run.
     *
     * @param first the number of the first event to be read; before it nobody was down
     */
    static List<Row> rows(Story story, int first) {
        RowReader reader = new RowReader(new Fates(story.events()));
        for (reader.number = first; reader.number < story.events().size(); reader.number++) {
            reader.read(story.events().get(reader.number));
        }
        reader.settlePending(true);
        reader.end(story.end());
        return reader.rows;
    }

    private void read(Event event) {
        if (event instanceof Event.Sent sent) {
            add(sent);
        } else if (event instanceof Event.Changed changed) {
            Event.Called call = takePending(changed.member(), changed.at());
            Optional<String> believer = Optional.of(changed.member());
            add(new Row(
                    firstNumber(call),
                    changed.at(),
                    believer,
                    DiagramRow.BELIEF,
                    Optional.empty(),
                    List.of(changed),
                    call.call(),
                    !call.routine(),
                    down));
        } else {
            settlePending(false);
            addOther(event);
        }
    }

    private void addOther(Event event) {
        if (event instanceof Event.Called called) {
            pending = called;
            pendingNumber = number;
        } else if (event instanceof Event.Crashed crashed) {
            add(event, Optional.of(crashed.member()), DiagramRow.CRASH, "crashed");
            markDown(crashed.member(), true);
        } else if (event instanceof Event.Noted noted) {
            noted.member().filter(m -> noted.restarts()).ifPresent(m -> markDown(m, false));
            add(event, noted.member(), DiagramRow.NOTE, noted.what());
        }
    }

    private void add(Event.Sent sent) {
        Event.Called call = takePending(sent.from(), sent.at());
        Arrow arrow = fates.arrow(sent);
        char mark = call == NOTHING && !arrow.isToItself() ? DiagramRow.LIFE : DiagramRow.CALL;
        add(new Row(
                firstNumber(call),
                sent.at(),
                Optional.of(sent.from()),
                mark,
                Optional.of(arrow),
                List.of(),
                call.call(),
                !call.routine(),
                down));
    }

    private void add(Event event, Optional<String> member, char mark, String text) {
        add(new Row(number, event.at(), member, mark, Optional.empty(), List.of(), text, true, down));
    }

    private void add(Row row) {
        int last = rows.size() - 1;
        Optional<Row> joined =
                rows.isEmpty() ? Optional.empty() : rows.get(last).and(row);
        joined.ifPresentOrElse(both -> rows.set(last, both), () -> rows.add(row));
    }

    private int firstNumber(Event.Called call) {
        return call == NOTHING ? number : pendingNumber;
    }

    /** The call of that member which has just been made, or {@link #NOTHING}. */
    private Event.Called takePending(String member, long at) {
        if (pending == null || !pending.member().equals(member) || pending.at() != at) {
            settlePending(false);
            return NOTHING;
        }
        Event.Called call = pending;
        pending = null;
        return call;
    }

    /** A routine call that led to nothing is not worth a line, unless the run ended in it. */
    private void settlePending(boolean last) {
        if (pending != null && (last || !pending.routine())) {
            Optional<String> called = Optional.of(pending.member());
            add(new Row(
                    pendingNumber,
                    pending.at(),
                    called,
                    DiagramRow.CALL,
                    Optional.empty(),
                    List.of(),
                    pending.call(),
                    !pending.routine(),
                    down));
        }
        pending = null;
    }

    /** What is not there at the end is as telling as what is. */
    private void end(long at) {
        if (!rows.isEmpty() && rows.get(rows.size() - 1).at() < at) {
            rows.add(new Row(
                    number,
                    at,
                    Optional.empty(),
                    DiagramRow.NOTE,
                    Optional.empty(),
                    List.of(),
                    "the run ends",
                    true,
                    down));
        }
    }

    private void markDown(String member, boolean isDown) {
        Set<String> changed = new TreeSet<>(down);
        if (isDown) {
            changed.add(member);
        } else {
            changed.remove(member);
        }
        down = changed;
    }

    /** What became of each message of a run. Looked up by number only, so the order of the maps does not matter. */
    private static final class Fates {

        private final Map<Long, Long> arrivals = new HashMap<>();
        private final Map<Long, String> losses = new HashMap<>();

        Fates(List<Event> events) {
            for (Event event : events) {
                if (event instanceof Event.Arrived arrived) {
                    arrivals.put(arrived.number(), arrived.at());
                } else if (event instanceof Event.Lost lost) {
                    losses.put(lost.number(), lost.why());
                }
            }
        }

        Arrow arrow(Event.Sent sent) {
            String lost = losses.get(sent.number());
            Optional<Long> arrival = Optional.ofNullable(arrivals.get(sent.number()));
            String fate = lost != null ? Arrow.lost(lost) : arrival.isEmpty() ? "still under way" : "";
            List<Long> later = arrival.filter(at -> lost == null && at != sent.at()).stream()
                    .toList();
            return new Arrow(sent.from(), sent.to().stream().toList(), sent.message(), fate, later);
        }
    }
}
