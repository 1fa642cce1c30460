package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Event;
import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of a diagram before it is drawn.
 *
 * @param event the number of its first event in the story
 * @param at when
 * @param member whose column carries the mark, if any does
 * @param mark what stands in that column
 * @param arrow the message that was sent, if one was
 * @param changes what the member came to believe
 * @param call what was called, or what was done
 * @param done whether it is something that was done, and not what came of it
 * @param down whose process is down, so that no line is drawn for it
 * @param outcome what its call came to, if that leads to no other row: {@code returned nothing}
 * @param lastCall whether the last call of the run begins with it
 * @param begins the call of the subject that begins with it, if that was recorded
 */
record Row(
        int event,
        long at,
        Optional<String> member,
        char mark,
        Optional<Arrow> arrow,
        List<Event.Changed> changes,
        String call,
        boolean done,
        Set<String> down,
        String outcome,
        boolean lastCall,
        Optional<StoryCallMatcher.Call> begins) {

    /** The same with what its call came to. */
    Row withOutcome(String text) {
        return new Row(event, at, member, mark, arrow, changes, call, done, down, text, lastCall, begins);
    }

    /** The same as the last call of the run. */
    Row asLastCall() {
        return new Row(event, at, member, mark, arrow, changes, call, done, down, outcome, true, begins);
    }

    /** The same with the entries that its call has dropped from the member's state, which no action reports. */
    Row withForgotten() {
        List<Event.Changed> all = new ArrayList<>(changes);
        begins.ifPresent(begun ->
                begun.forgotten().forEach(key -> all.add(new Event.Changed(at, begun.member(), key, "forgotten"))));
        return all.size() == changes.size()
                ? this
                : new Row(
                        event, at, member, DiagramRow.BELIEF, arrow, all, call, done, down, outcome, lastCall, begins);
    }

    boolean forgets() {
        return begins.filter(begun -> !begun.forgotten().isEmpty()).isPresent();
    }

    /** Whether a call that is at fault begins with it, or it is the moment of the failure. */
    boolean isMarked() {
        return mark == DiagramRow.FAILURE
                || begins.filter(StoryCallMatcher.Call::blamed).isPresent();
    }

    /** Whether it is a tick or a timer that has led to nothing. */
    boolean isIdle() {
        return !done && arrow.isEmpty() && changes.isEmpty() && !outcome.isEmpty();
    }

    /**
     * This and another, if the other belongs to it: one call's message to one more, or one more belief of an instant.
     */
    Optional<Row> and(Row next) {
        if (at != next.at || !member.equals(next.member) || !next.call.isEmpty() || next.begins.isPresent()) {
            return Optional.empty();
        }
        boolean believed = mark == DiagramRow.BELIEF && next.mark == DiagramRow.BELIEF;
        boolean sent =
                arrow.isPresent() && next.arrow.isPresent() && arrow.get().mayShareWith(next.arrow.get());
        return believed || sent ? Optional.of(together(next)) : Optional.empty();
    }

    private Row together(Row next) {
        Optional<Arrow> both = arrow.map(first -> first.and(next.arrow.orElseThrow()));
        List<Event.Changed> all = new ArrayList<>(changes);
        all.addAll(next.changes);
        return new Row(
                event, at, member, mark, both, all, call, done, down, outcome, lastCall || next.lastCall, begins);
    }

    /** What its call has to do with timers; empty if nothing. */
    String timers() {
        return begins.map(StoryCallMatcher.Call::timers).orElse("");
    }

    boolean isInput() {
        return arrow.map(Arrow::input).orElse(false);
    }

    boolean isQuiet() {
        return arrow.map(Arrow::isQuiet).orElse(false);
    }

    /**
     * Whether that member is in it, by what is said, asked or believed of it; what is done to anybody always counts.
     */
    boolean isAbout(String someone) {
        return done
                || arrow.map(sent -> sent.isAbout(someone)).orElse(false)
                || changes.stream().map(Event.Changed::about).anyMatch(someone::equals);
    }

    /** Whether those columns suffice to draw it. */
    boolean isSeenBy(List<String> columns) {
        return arrow.map(sent -> sent.isSeenBy(columns)).orElse(true)
                && member.map(columns::contains).orElse(true);
    }

    /** What another row may repeat, at another time. */
    Object content() {
        return List.of(member, mark, done ? call : "", believed(), arrow.map(Arrow::content), down);
    }

    /** Who acts, who is told alone, and of whom a belief changes. */
    Set<String> protagonists() {
        Set<String> few = new LinkedHashSet<>(member.stream().toList());
        arrow.ifPresent(sent -> few.add(sent.from()));
        changes.forEach(change -> few.add(change.about()));
        arrow.filter(sent -> sent.to().size() == 1).ifPresent(sent -> few.addAll(sent.to()));
        return few;
    }

    /** Who would need a column. */
    Set<String> members() {
        Set<String> members = new LinkedHashSet<>();
        member.ifPresent(members::add);
        arrow.ifPresent(sent -> members.add(sent.from()));
        arrow.ifPresent(sent -> members.addAll(sent.to()));
        return members;
    }

    /** What stands at the right, for a reader who sees the columns of those members. */
    String text(List<String> seen) {
        String who = member.filter(one -> !seen.contains(one))
                .map(one -> "at " + one + ": ")
                .orElse("");
        return who + joined(believed(), call, arrow.map(sent -> sent.text(seen)).orElse(""), outcome);
    }

    private String believed() {
        List<String> parts = new ArrayList<>();
        for (int from = 0, to; from < changes.size(); from = to) {
            String words = changes.get(from).change();
            for (to = from + 1; to < changes.size() && changes.get(to).change().equals(words); ) {
                to++;
            }
            List<Event.Changed> same = changes.subList(from, to);
            parts.add(Names.of(same.stream().map(Event.Changed::about).toList()) + ": " + words);
        }
        return parts.stream().collect(Collectors.joining("; "));
    }

    static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
    }
}
