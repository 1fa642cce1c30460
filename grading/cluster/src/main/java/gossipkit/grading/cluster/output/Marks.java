package gossipkit.grading.cluster.output;

import com.fasterxml.jackson.annotation.JsonValue;
import gossipkit.grading.core.base.Harmless;
import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.sim.TraceEvent.Crashed;
import gossipkit.sim.TraceEvent.Noted;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** What was done to the cluster. What is done to several members at once is one mark. */
final class Marks implements Consumer<TraceEvent> {

    private static final int CHARS_MAX = 300;

    /**
     * Something that was done to the cluster.
     *
     * @param at when, in milliseconds
     * @param what {@code crash}, {@code partition}, {@code heal}, ...
     * @param text all of it: {@code crash: node3, node7}
     */
    record Mark(long at, String what, String text) {}

    private record Deed(long atMillis, String text) {}

    private final SimulatedLab<?> lab;
    private final Map<Deed, List<String>> deeds = new LinkedHashMap<>();

    /** @param lab knows which calls of applications are worth a mark */
    Marks(SimulatedLab<?> lab) {
        this.lab = lab;
    }

    @Override
    public void accept(TraceEvent event) {
        if (event instanceof Crashed crashed) {
            add(crashed.atMillis(), "crash", Optional.of(crashed.member()));
        } else if (event instanceof Noted noted && noted.isPartition()) {
            noted.side().forEach(member -> add(noted.atMillis(), "partition", Optional.of(member)));
        } else if (event instanceof Noted noted) {
            add(noted.atMillis(), noted.what(), noted.member());
        } else if (event instanceof Called called) {
            lab.mark(called.call()).ifPresent(text -> add(called.atMillis(), text, Optional.of(called.member())));
        }
    }

    private void add(long atMillis, String text, Optional<String> member) {
        List<String> members = deeds.computeIfAbsent(new Deed(atMillis, text), unseen -> new ArrayList<>());
        member.ifPresent(members::add);
    }

    @JsonValue
    List<Mark> list() {
        return deeds.entrySet().stream()
                .map(deed -> mark(deed.getKey(), deed.getValue()))
                .toList();
    }

    private static Mark mark(Deed deed, List<String> members) {
        String what = deed.text().split("[ (]", 2)[0];
        String text = members.isEmpty() ? deed.text() : deed.text() + ": " + Names.of(members);
        return new Mark(deed.atMillis(), Harmless.part(what, CHARS_MAX), Harmless.part(text, CHARS_MAX));
    }
}
