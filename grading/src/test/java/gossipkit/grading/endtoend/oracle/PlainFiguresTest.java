package gossipkit.grading.endtoend.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.experiment.Candidate;
import gossipkit.grading.cluster.experiment.Comparison;
import gossipkit.grading.cluster.experiment.ComparisonTable;
import gossipkit.grading.cluster.simulation.Key;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.cluster.simulation.SimulatedLabs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each figure of a comparison of {@code swim} is what a plain search of the trace finds, in generated scenarios. */
class PlainFiguresTest {

    @Test
    @Tag("ci")
    void aFewRunsOfTheReferenceAgree() throws Ungradable {
        compare("solution", 8);
    }

    @ParameterizedTest
    @Tag("weekly")
    @ValueSource(
            strings = {"solution", "mutant:no-suspect-state", "mutant:no-indirect-probe", "mutant:no-incarnation-bump"})
    void manyRunsAgree(String subject) throws Ungradable {
        compare(subject, 100);
    }

    private static void compare(String subject, int scenarios) throws Ungradable {
        try (LoadedSubject members = new Subjects().load(subject)) {
            for (int seed = 1; seed <= scenarios; seed++) {
                List<Said> said = scenario(seed);
                List<Recording<?>> recordings = new ArrayList<>();
                List<Candidate> candidates = Comparison.of(SimulatedLabs.of(members.lab()), said)
                        .run(
                                subject,
                                List.of(members),
                                1,
                                runner -> {
                                    recordings.add(runner.startRecording());
                                    return runner.run(_ -> {});
                                },
                                () -> {});

                assertThat(figuresOf(candidates))
                        .as(said.stream()
                                .map(one -> one.where() + " " + one.value())
                                .toList()
                                .toString())
                        .isEqualTo(plainFiguresOf(recordings.getFirst()));
            }
        }
    }

    private static List<Said> scenario(int seed) {
        Random random = new Random(seed * 7_919L);
        int partition = random.nextInt(3, 12);
        List<Said> said = new ArrayList<>(List.of(
                said("seed", seed),
                said("nodes", random.nextInt(6, 13)),
                said("for", random.nextInt(18, 36) + "s"),
                said("loss", random.nextInt(7) * 5 + "%"),
                said("fanout", random.nextInt(1, 4)),
                said("crash", random.nextInt(1, 3) + "@" + random.nextInt(4_000, 15_000) + "ms"),
                said("crash", "1@" + random.nextInt(4_000, 17_000) + "ms")));
        if (random.nextInt(3) == 0) {
            said.add(said("partition", "0-2@" + partition + "s.." + (partition + random.nextInt(1, 7)) + "s"));
        }
        return said;
    }

    private static Said said(String word, Object value) {
        Key key = Key.all().stream()
                .filter(one -> one.word().equals(word))
                .findFirst()
                .orElseThrow();
        return new Said(key, value.toString(), "--" + word);
    }

    private static Map<String, Double> figuresOf(List<Candidate> candidates) {
        Map<String, Double> figures = new TreeMap<>();
        for (ComparisonTable.Line line :
                ComparisonTable.of(Optional.empty(), candidates).lines()) {
            figures.put(
                    line.id(),
                    line.cells().getFirst().figure().orElseThrow().bySeed().getFirst());
        }
        return figures;
    }

    private static Map<String, Double> plainFiguresOf(Recording<?> run) {
        PlainFigures plain = new PlainFigures(run.members(), run.events());
        return new TreeMap<>(Map.of(
                "false.deaths.victims", (double) plain.falseDeaths(),
                "false.deaths", (double) plain.falseAlarms(MemberState.DEAD),
                "false.suspicions", (double) plain.falseAlarms(MemberState.SUSPECT),
                "detection.suspected", plain.secondsTo(Optional.of(MemberState.SUSPECT)),
                "detection.declared", plain.secondsTo(Optional.of(MemberState.DEAD)),
                "detection.known", plain.secondsTo(Optional.empty()),
                "informed", plain.percentInformed(),
                "messages.each", plain.messagesEach(),
                "bytes.largest", largest(run, _ -> true),
                "bytes.largest.no_sync", largest(run, message -> !(message instanceof GossipMessage.Sync))));
    }

    private static double largest(Recording<?> run, Predicate<Object> counts) {
        int largest = 0;
        for (TraceEvent event : run.events()) {
            if (event instanceof TraceEvent.Sent sent && counts.test(sent.message())) {
                Encoder bytes = new Encoder(Integer.MAX_VALUE);
                int start = bytes.position();
                Codec.of(GossipMessage.class).write(bytes, sent.message());
                largest = Math.max(largest, bytes.position() - start);
            }
        }
        return largest;
    }
}
