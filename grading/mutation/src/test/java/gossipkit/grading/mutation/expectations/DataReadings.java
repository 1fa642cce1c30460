package gossipkit.grading.mutation.expectations;

import static gossipkit.grading.mutation.expectations.Reading.of;
import static gossipkit.grading.mutation.expectations.Reading.ofValue;
import static gossipkit.grading.mutation.expectations.Reading.sorted;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.versions.Register;
import java.util.BitSet;
import java.util.List;

/** What the sentences of versions, sets, sketch and seal claim. */
final class DataReadings {

    static final List<Reading> VERSIONS = List.of(
            ofValue(
                    "values (?:in|that read\\(\\) of) (\\w+)(?: returns)?: \\[([\\w, ]*)]$",
                    (said, twin) -> sorted(
                            twin.named(said.group(1), Register.class).read().values())),
            ofValue(
                    "events (?:that|in the state of) (\\w+)(?: knows)?: (\\{[\\w=, ]*})$",
                    (said, twin) ->
                            twin.named(said.group(1), Register.class).state().context()),
            ofValue("answer to .*: (\\{[\\w=, ]*})$", (said, twin) -> twin.answerOf("write|delete")),
            ofValue("compare\\(.*: ([A-Z]+)$", (said, twin) -> twin.answerOf("compare")));

    static final List<Reading> SETS = List.of(
            ofValue(
                    "elements of (\\w+): \\[([\\w, ]*)]$",
                    (said, twin) ->
                            sorted(twin.named(said.group(1), SetReplica.class).elements())),
            ofValue(
                    "counter of (\\w+): (-?\\d+)$",
                    (said, twin) -> twin.named(said.group(1), SetReplica.class).counter()),
            of(
                    "(\\w+):(\\d+) (dead|unseen|alive with \\w+) in (\\w+)$",
                    (said, twin) -> stage(
                                    new Dot(said.group(1), Long.parseLong(said.group(2))),
                                    twin.named(said.group(4), SetReplica.class).state())
                            .equals(said.group(3))),
            ofValue("the result of the .*merge.*: (true|false)$", (said, twin) -> twin.answerOf("merge")));

    static final List<Reading> SKETCH = List.of(
            ofValue("(estimate|mightContain)\\(.*: (\\d+$|true|false)", (said, twin) -> twin.answerOf(said.group(1))),
            ofValue("merge to return (true|false)", (said, twin) -> twin.answerOf("merge")),
            ofValue("shapeFor\\(.*\\): (\\d+) bits", (said, twin) -> ((Shape) twin.answerOf("shapeFor")).bits()),
            of(
                    "filter\\(\\).*: bits? ([\\d, ]+)$",
                    (said, twin) -> bits(twin).toString().equals("{" + said.group(1) + "}")),
            ofValue(
                    "filter\\(\\).*: (\\d+) bits set$",
                    (said, twin) -> bits(twin).cardinality()),
            of(
                    "registers\\(\\).*: (\\d+) in register (\\d+)$",
                    (said, twin) ->
                            twin.last(Sketch.class).registers().ranks().toArray()[Integer.parseInt(said.group(2))]
                                    == Integer.parseInt(said.group(1))));

    static final List<Reading> SEAL = List.of(ofValue("([A-Z_]+) for ", (said, twin) -> twin.answerOf("admit")));

    private DataReadings() {}

    private static String stage(Dot dot, SetState state) {
        if (state.alive().containsKey(dot)) {
            return "alive with " + state.alive().get(dot);
        }
        boolean seen = state.cloud().contains(dot) || state.clock().getOrDefault(dot.replica(), 0L) >= dot.number();
        return seen ? "dead" : "unseen";
    }

    private static BitSet bits(ReferenceTwin twin) {
        return BitSet.valueOf(twin.last(Sketch.class).filter().content().toArray());
    }
}
