package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Event;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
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
    private static final String NO_MESSAGE = "sends nothing";

    private final Story story;
    private final Fates fates;
    private final int lastCall;

    /** The calls that no row has taken yet, by event. */
    private final Map<Integer, StoryCallMatcher.Call> calls;

    private final List<Row> rows = new ArrayList<>();
    private Set<String> down = Set.of();
    private Event.Called pending;
    private int pendingNumber;
    private int number;

    private RowReader(Story story, List<RecordedCall> recorded, List<Integer> blamed) {
        this.calls = StoryCallMatcher.of(story, recorded, blamed);
        this.story = story;
        this.fates = new Fates(story.events());
        int last = story.events().size() - 1;
        while (last >= 0 && !isCall(story.events().get(last))) {
            last--;
        }
        this.lastCall = last > 0 && arrivesAtOnce(last) ? last - 1 : last;
    }

    /**
     * The rows of a run.
     *
     * @param failed what to mark; empty if the run has not failed
     * @param first the number of the first event to be read; before it nobody was down
     */
    static List<Row> rows(Story story, List<RecordedCall> calls, Optional<FailedStep> failed, int first) {
        RowReader reader =
                new RowReader(story, calls, failed.map(FailedStep::calls).orElse(List.of()));
        for (reader.number = first; reader.number < story.events().size(); reader.number++) {
            reader.read(story.events().get(reader.number));
        }
        reader.settlePending();
        reader.settleLastInput();
        reader.rows.replaceAll(Row::withForgotten);
        reader.end(story.end(), failed.isPresent());
        return reader.rows;
    }

    /** Where the check plays the others, a message that arrives at one of them calls nobody. */
    private boolean isCall(Event event) {
        return switch (event) {
            case Event.Called _ -> true;
            case Event.Sent sent -> story.alone() && sent.input();
            case Event.Arrived _ -> !story.alone();
            case Event.Returned _, Event.Lost _, Event.Changed _, Event.Crashed _, Event.Noted _ -> false;
        };
    }

    private boolean arrivesAtOnce(int index) {
        return story.events().get(index) instanceof Event.Arrived arrived
                && story.events().get(index - 1) instanceof Event.Sent sent
                && sent.number() == arrived.number()
                && sent.at() == arrived.at();
    }

    private void read(Event event) {
        switch (event) {
            case Event.Sent sent
            when sent.input() -> {
                settlePending();
                addInput(sent.at(), fates.arrow(sent));
            }
            case Event.Sent sent -> {
                Event.Called call = takePending(sent.from(), sent.at());
                char mark = call == NOTHING ? DiagramRow.LIFE : DiagramRow.CALL;
                add(row(call, sent.at(), sent.from(), mark, Optional.of(fates.arrow(sent)), List.of()));
            }
            case Event.Changed changed -> {
                Event.Called call = takePending(changed.member(), changed.at());
                add(row(call, changed.at(), changed.member(), DiagramRow.BELIEF, Optional.empty(), List.of(changed)));
            }
            case Event.Returned returned ->
                addOutcome(showsTimersOfCall() ? NO_MESSAGE : "returned " + returned.what());
            case Event.Noted noted
            when pending != null && isAnswerToPending(noted) -> {
                addPending("");
                addOther(event);
            }
            case Event.Called _, Event.Arrived _, Event.Lost _, Event.Crashed _, Event.Noted _ -> {
                settlePending();
                addOther(event);
            }
        }
    }

    /** Whether the row of the call that has just returned names its timers anyway. */
    private boolean showsTimersOfCall() {
        return pending != null
                ? hasTimers(pendingNumber) && calls.get(pendingNumber).setsTimer()
                : !rows.isEmpty() && !rows.get(rows.size() - 1).timers().isEmpty();
    }

    private boolean hasTimers(int event) {
        return calls.containsKey(event) && !calls.get(event).timers().isEmpty();
    }

    private boolean isNotable(int event) {
        return calls.containsKey(event) && calls.get(event).isNotable();
    }

    /** Whether the event after this arrival is what the receiver did, so that its row can stand for the call. */
    private boolean isAnswered(int arrival) {
        if (!calls.containsKey(arrival)
                || !(story.events().get(arrival) instanceof Event.Arrived)
                || arrival + 1 == story.events().size()) {
            return false;
        }
        String receiver = calls.get(arrival).member();
        Event next = story.events().get(arrival + 1);
        return next instanceof Event.Sent sent && !sent.input() && sent.from().equals(receiver)
                || next instanceof Event.Changed changed && changed.member().equals(receiver);
    }

    private Optional<StoryCallMatcher.Call> takeCall(int event) {
        return Optional.ofNullable(calls.remove(isAnswered(event - 1) ? event - 1 : event));
    }

    /** Some labs tell as a note what a call has told the application. */
    private boolean isAnswerToPending(Event.Noted noted) {
        return noted.at() == pending.at() && noted.member().equals(Optional.of(pending.member()));
    }

    private void addOther(Event event) {
        switch (event) {
            case Event.Called called -> {
                pending = called;
                pendingNumber = number;
            }
            case Event.Arrived arrived
            when number == lastCall || isNotable(number) && !isAnswered(number) -> addArrival(arrived);
            case Event.Crashed crashed -> {
                add(note(event.at(), Optional.of(crashed.member()), DiagramRow.CRASH, "crashed"));
                markDown(crashed.member(), true);
            }
            case Event.Noted noted -> {
                noted.member().filter(m -> noted.restarts()).ifPresent(m -> markDown(m, false));
                add(note(event.at(), noted.member(), DiagramRow.NOTE, noted.what()));
            }
            case Event.Sent _, Event.Returned _, Event.Arrived _, Event.Lost _, Event.Changed _ -> {}
        }
    }

    private void addInput(long at, Arrow arrow) {
        add(row(NOTHING, at, arrow.to().get(0), DiagramRow.CALL, Optional.of(arrow), List.of()));
    }

    /** Its arrow may be far above, or left out. */
    private void addArrival(Event.Arrived arrived) {
        fates.sent(arrived).ifPresent(sent -> {
            Arrow arrow =
                    new Arrow(sent.from(), sent.to().stream().toList(), sent.message(), "", false, List.of(), true);
            Row row = note(
                    arrived.at(),
                    sent.to(),
                    DiagramRow.CALL,
                    Row.joined(arrow.told(), sent.message().text()));
            add(number == story.events().size() - 1 ? row.withOutcome(NO_MESSAGE) : row);
        });
    }

    /** A message that leads to nothing is usual, so that is said only of the last one, and of a marked one. */
    private void addOutcome(String outcome) {
        int last = rows.size() - 1;
        if (pending != null) {
            addPending(outcome);
        } else if (last >= 0 && (rows.get(last).lastCall() || rows.get(last).isMarked())) {
            rows.set(last, rows.get(last).withOutcome(outcome));
        }
    }

    private Row row(
            Event.Called call, long at, String member, char mark, Optional<Arrow> arrow, List<Event.Changed> changes) {
        int first = call == NOTHING ? number : pendingNumber;
        return new Row(
                first,
                at,
                Optional.of(member),
                mark,
                arrow,
                changes,
                call.call(),
                !call.routine(),
                down,
                "",
                false,
                takeCall(first));
    }

    private Row note(long at, Optional<String> member, char mark, String text) {
        return new Row(
                number, at, member, mark, Optional.empty(), List.of(), text, true, down, "", false, takeCall(number));
    }

    private void add(Row plain) {
        Row row = plain.event() == lastCall || number == lastCall ? plain.asLastCall() : plain;
        int last = rows.size() - 1;
        Optional<Row> joined =
                rows.isEmpty() ? Optional.empty() : rows.get(last).and(row);
        joined.ifPresentOrElse(both -> rows.set(last, both), () -> rows.add(row));
    }

    /** The call of that member which has just been made, or {@link #NOTHING}. */
    private Event.Called takePending(String member, long at) {
        if (pending == null || !pending.member().equals(member) || pending.at() != at) {
            settlePending();
            return NOTHING;
        }
        Event.Called call = pending;
        pending = null;
        return call;
    }

    /** In a cluster, a routine call that led to nothing is not worth a line, unless it is notable or at the end. */
    private void settlePending() {
        if (pending == null) {
            return;
        }
        if (!pending.routine()) {
            addPending("");
        } else if (story.alone()
                || isNotable(pendingNumber)
                || pending.at() == story.events().get(lastCall).at()) {
            addPending(NO_MESSAGE);
        }
        pending = null;
    }

    private void addPending(String outcome) {
        Row row = row(pending, pending.at(), pending.member(), DiagramRow.CALL, Optional.empty(), List.of())
                .withOutcome(outcome);
        rows.add(pendingNumber == lastCall ? row.asLastCall() : row);
        pending = null;
    }

    /** A trace of the simulator does not tell what a call returned. */
    private void settleLastInput() {
        int last = rows.size() - 1;
        if (story.alone()
                && last >= 0
                && rows.get(last).isInput()
                && rows.get(last).outcome().isEmpty()) {
            addOutcome(NO_MESSAGE);
        }
    }

    /** What is not there at the end is as telling as what is. */
    private void end(long at, boolean hasFailed) {
        if (rows.isEmpty()) {
            return;
        }
        long last = rows.getLast().at();
        if (hasFailed && rows.stream().noneMatch(Row::isMarked)) {
            rows.add(note(Math.max(at, last), Optional.empty(), DiagramRow.FAILURE, "the check fails here"));
        } else if (last < at) {
            rows.add(note(at, Optional.empty(), DiagramRow.NOTE, "the run ends"));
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
}
