package gossipkit.tests.@lab@.debrief;

import gossipkit.@lab@.@Lab@;
import gossipkit.tests.Experiments;
import gossipkit.tests.@lab@.harness.Members;
import gossipkit.tests.protocol.LoneMember;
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
        @Lab@ member = new LoneMember<>(Members.PROTOCOL).member();
        List<Boolean> answers =
                levels.mapToObj(level -> !member.read(level).isEmpty()).toList();
        long news = answers.stream().filter(Boolean::booleanValue).count();
        return List.of("passed on: " + news + " of " + answers.size());
    }
}
