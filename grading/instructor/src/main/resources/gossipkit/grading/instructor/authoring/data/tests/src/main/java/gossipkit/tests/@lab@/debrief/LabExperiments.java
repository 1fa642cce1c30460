package gossipkit.tests.@lab@.debrief;

import gossipkit.@lab@.@Lab@;
import gossipkit.tests.Experiments;
import gossipkit.tests.Subject;
import java.util.List;
import java.util.stream.LongStream;

/** Shows how the order of the levels decides how much a member talks. */
public final class LabExperiments implements Experiments {

    @Override
    public List<Experiment> all() {
        return List.of(
                new Experiment("Rising water", () -> passedOn(rising())),
                new Experiment("Falling water", () -> passedOn(rising().map(level -> 101 - level))),
                new Experiment("A broken gauge", () -> passedOn(LongStream.concat(LongStream.of(9_999), rising()))));
    }

    private static LongStream rising() {
        return LongStream.rangeClosed(1, 100);
    }

    private static List<String> passedOn(LongStream levels) {
        @Lab@ member = Subject.make(@Lab@.class, "a");
        List<Boolean> answers = levels.mapToObj(member::hear).toList();
        long news = answers.stream().filter(Boolean::booleanValue).count();
        return List.of("passed on: " + news + " of " + answers.size());
    }
}
