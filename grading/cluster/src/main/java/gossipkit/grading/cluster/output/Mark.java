package gossipkit.grading.cluster.output;

import gossipkit.grading.core.base.Harmless;
import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Arrived;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.sim.TraceEvent.Crashed;
import gossipkit.sim.TraceEvent.Lost;
import gossipkit.sim.TraceEvent.Noted;
import gossipkit.sim.TraceEvent.Sent;
import gossipkit.sim.TraceEvent.Told;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Something that was done to the cluster. What is done to several members at once is one mark.
 *
 * @param at when, in milliseconds
 * @param what {@code crash}, {@code partition}, {@code heal}, ...
 * @param text all of it: {@code crash: node3, node7}
 */
record Mark(long at, String what, String text) {

    private static final int CHARS_MAX = 300;

    private record Deed(long atMillis, String text) {}

    /** @param lab knows which calls of applications are worth a mark */
    static List<Mark> all(List<TraceEvent> events, SimulatedLab<?> lab) {
        Map<Deed, List<String>> deeds = new LinkedHashMap<>();
        for (TraceEvent event : events) {
            Function<String, List<String>> membersOf =
                    text -> deeds.computeIfAbsent(new Deed(event.atMillis(), text), unseen -> new ArrayList<>());
            switch (event) {
                case Crashed crashed -> membersOf.apply("crash").add(crashed.member());
                case Noted noted
                when noted.isPartition() ->
                    noted.side().forEach(member -> membersOf.apply("partition").add(member));
                case Noted noted ->
                    membersOf.apply(noted.what()).addAll(noted.member().stream().toList());
                case Called called ->
                    lab.mark(called.call())
                            .ifPresent(text -> membersOf.apply(text).add(called.member()));
                case Sent _, Arrived _, Lost _, Told _ -> {}
            }
        }
        return deeds.entrySet().stream()
                .map(deed -> of(deed.getKey(), deed.getValue()))
                .toList();
    }

    private static Mark of(Deed deed, List<String> members) {
        String what = deed.text().split("[ (]", 2)[0];
        String text = members.isEmpty() ? deed.text() : deed.text() + ": " + Names.of(members);
        return new Mark(deed.atMillis(), Harmless.part(what, CHARS_MAX), Harmless.part(text, CHARS_MAX));
    }
}
