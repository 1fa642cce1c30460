package gossipkit.grading.cluster.simulation;

import gossipkit.sim.Step;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Picture;
import gossipkit.tests.simulation.Picture.Colour;
import gossipkit.tests.simulation.Picture.Judgement;
import gossipkit.tests.simulation.Picture.MemberLook;
import gossipkit.tests.simulation.Picture.Sign;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.simulation.Watcher;
import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes down a whole run while it happens: all events, and each change of what a member is and how it stands to others.
 *
 * @param <P> the interface of a member
 */
public final class Recording<P> implements Consumer<TraceEvent> {

    private final SimulatedLab<P> lab;
    private final List<String> members;
    private final Watcher<P> watcher;
    private final List<TraceEvent> events = new ArrayList<>();
    private final Rows looks = new Rows("at", "member", "look");
    private final Rows links = new Rows("at", "from", "to", "look", "wrong");
    private final Rows counts = new Rows("at", "member", "tally", "count");
    private Picture picture;

    /** @param members who takes part, in the order of their numbers */
    public Recording(SimulatedLab<P> lab, List<String> members) {
        this.lab = lab;
        this.members = List.copyOf(members);
        this.picture = lab.picture();
        int[] lookOf = new int[members.size()];
        this.watcher = lab.watcher(members, new Board() {
            @Override
            public void member(long atMillis, int member, int look) {
                lookOf[member] = look;
                looks.add(atMillis, member, look);
            }

            @Override
            public void link(long atMillis, int from, int to, int look) {
                links.add(atMillis, from, to, look, picture.isWrong(look, lookOf[to]) ? 1 : 0);
            }

            @Override
            public void tally(long atMillis, int member, int tally, int count) {
                counts.add(atMillis, member, tally, count);
            }
        });
    }

    /** All that a trace still knows. Who takes part is whoever is named in it. */
    public static Recording<?> of(SimulatedLab<?> lab, Trace trace) {
        TreeSet<String> members = new TreeSet<>(Names.BY_NAME);
        trace.events().stream().flatMap(event -> lab.words().named(event)).forEach(members::add);
        Recording<?> recording = new Recording<>(lab, List.copyOf(members));
        trace.events().forEach(recording);
        return recording;
    }

    /** What else there is to know of the run: its seed and settings, and whether its beginning is missing. */
    public static List<String> notes(Trace trace) {
        Stream<String> cut = trace.dropped() == 0
                ? Stream.of()
                : Stream.of("The first " + trace.dropped() + " events were not recorded, so they are missing here.");
        return Stream.concat(Stream.of(trace.header()), cut).toList();
    }

    @Override
    public void accept(TraceEvent event) {
        events.add(event);
        watcher.accept(event);
    }

    /** A member was called, and its actions were carried out. */
    public void called(Step<P> step) {
        watcher.called(step);
    }

    /** The run is over. */
    public void end(long endMillis) {
        watcher.passTo(endMillis);
    }

    public SimulatedLab<P> lab() {
        return lab;
    }

    public List<String> members() {
        return members;
    }

    public List<TraceEvent> events() {
        return events;
    }

    public Rows looks() {
        return looks;
    }

    /** Each change of a link, and whether the link was wrong when it was made. */
    public Rows links() {
        return links;
    }

    /** Each change of a member's tallies. */
    public Rows counts() {
        return counts;
    }

    /** The member whose call began last: the one that has failed, in a run that ended early. */
    public Optional<String> lastCalled() {
        for (TraceEvent event : events.reversed()) {
            if (event instanceof TraceEvent.Called called) {
                return Optional.of(called.member());
            } else if (event instanceof TraceEvent.Arrived arrived) {
                return receiverOf(arrived.number());
            } else if (event instanceof TraceEvent.Noted noted && noted.isRestart()) {
                return noted.member();
            }
        }
        return Optional.empty();
    }

    private Optional<String> receiverOf(long message) {
        return events.stream()
                .flatMap(event -> event instanceof TraceEvent.Sent sent && sent.number() == message
                        ? sent.to().stream()
                        : Stream.empty())
                .findFirst();
    }

    /** The lab's picture. If a member has failed the run, it has one more look, which that member has from then on. */
    public Picture picture() {
        return picture;
    }

    /** Shows that the member has thrown an exception or hung at that time. */
    public void fail(long atMillis, String member) {
        List<MemberLook> memberLooks = new ArrayList<>(picture.members());
        memberLooks.add(new MemberLook("threw or hung", Sign.QUESTION, Colour.DEAD, false, false));
        List<List<Judgement>> judgements = new ArrayList<>(picture.judgements());
        if (!judgements.isEmpty()) {
            judgements.add(Collections.nCopies(picture.links().size(), Judgement.RIGHT));
        }
        picture = new Picture(
                memberLooks,
                picture.links(),
                judgements,
                picture.informed(),
                picture.curves(),
                picture.messages(),
                picture.about());
        looks.add(atMillis, members.indexOf(member), memberLooks.size() - 1);
    }

    /** When the last thing happened. */
    public long lastMillis() {
        return events.isEmpty() ? 0 : events.get(events.size() - 1).atMillis();
    }
}
