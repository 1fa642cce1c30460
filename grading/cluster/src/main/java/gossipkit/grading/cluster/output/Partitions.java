package gossipkit.grading.cluster.output;

import com.fasterxml.jackson.annotation.JsonValue;
import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Which partitions hold when. */
final class Partitions implements Consumer<TraceEvent> {

    /**
     * From then on.
     *
     * @param at when, in milliseconds
     * @param sides for each partition that holds, the members on its one side
     */
    record Cut(long at, List<List<Integer>> sides) {}

    private final Map<String, Integer> numbers;
    private final List<Cut> cuts = new ArrayList<>();

    /** @param numbers of the members, by their names */
    Partitions(Map<String, Integer> numbers) {
        this.numbers = numbers;
    }

    @Override
    public void accept(TraceEvent event) {
        if (!(event instanceof Noted noted)) {
            return;
        }
        if (noted.isPartition()) {
            cuts.add(new Cut(noted.atMillis(), with(numbers(noted.side()))));
        } else if (noted.isHeal()) {
            cuts.add(new Cut(noted.atMillis(), List.of()));
        }
    }

    private List<Integer> numbers(List<String> members) {
        return members.stream()
                .filter(numbers::containsKey)
                .map(numbers::get)
                .sorted()
                .toList();
    }

    private List<List<Integer>> with(List<Integer> side) {
        List<List<Integer>> sides =
                cuts.isEmpty() ? List.of() : cuts.get(cuts.size() - 1).sides();
        return Stream.concat(sides.stream(), Stream.of(side)).toList();
    }

    @JsonValue
    List<Cut> cuts() {
        return cuts;
    }
}
