package gossipkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.broadcast.BroadcastSettings;
import gossipkit.net.Address;
import gossipkit.repair.RepairConfig;
import gossipkit.rumour.RumourSettings;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.SketchSettings;
import gossipkit.solution.broadcast.BroadcastTree;
import gossipkit.solution.repair.MerkleReplica;
import gossipkit.solution.rumour.RumourProtocol;
import gossipkit.solution.sketch.SetSketch;
import gossipkit.tests.Minimiser;
import gossipkit.tests.Subject;
import gossipkit.tests.Trial;
import gossipkit.tests.broadcast.harness.Input;
import gossipkit.tests.rumour.harness.Conversation;
import gossipkit.tests.sketch.history.DigestHistories;
import gossipkit.tests.sketch.history.EstimateHistories;
import gossipkit.tests.sketch.history.MergeHistories;
import gossipkit.tests.sketch.history.SizeHistories;
import gossipkit.tests.sketch.model.History;
import gossipkit.tests.sketch.model.Task;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reference passes each history that the minimiser may try. Otherwise a report could blame a right answer. */
@Tag("ci")
class TamerStepsTest {

    private static final int HISTORIES = 6;
    private static final int TRIES = 200;

    @AfterEach
    void unbind() {
        Subject.bind(null, 0);
    }

    @Test
    void rumourPassesItsTamerHistories() {
        Subject.bind(
                (type, given) -> new RumourProtocol(
                        (RumourSettings) given[0], (RandomGenerator) given[1], (InstantSource) given[2]),
                1);

        playTamerForms(
                gossipkit.tests.rumour.harness.Step.mixed(),
                steps -> demandAllTasks(Conversation.trial(steps, RumourSettings.defaults())));
    }

    @Test
    void broadcastPassesItsTamerHistories() {
        Subject.bind(
                (type, given) ->
                        new BroadcastTree((Address) given[0], (BroadcastSettings) given[1], (RandomGenerator) given[2]),
                1);

        playTamerForms(
                Input.mixed(),
                steps -> demandAllTasks(
                        gossipkit.tests.broadcast.harness.History.trial(BroadcastSettings.defaults(), steps)));
    }

    @Test
    void repairPassesItsTamerHistories() {
        Subject.bind((type, given) -> new MerkleReplica((RepairConfig) given[0]), 1);

        playTamerForms(
                gossipkit.tests.repair.harness.Step.mixed(),
                steps -> demandAllTasks(gossipkit.tests.repair.harness.History.trial(6, steps)));
    }

    @Test
    void sketchPassesItsTamerHistories() {
        Subject.bind((type, given) -> new SetSketch((SketchSettings) given[0], (Hasher) given[1]), 1);
        Runnable blamesAnother = () -> Assertions.fail("another task is blamed");

        playTamerForms(SizeHistories.borders(), steps -> History.demand(Task.SIZE, steps, blamesAnother));
        playTamerForms(MergeHistories.misfits(), steps -> History.demand(Task.MERGE, steps, blamesAnother));
        playTamerForms(EstimateHistories.smallRange(), steps -> History.demand(Task.ESTIMATE, steps, blamesAnother));
        playTamerForms(DigestHistories.answers(), steps -> History.demand(Task.DIGEST, steps, blamesAnother));
    }

    private static void demandAllTasks(Trial trial) {
        IntStream.rangeClosed(1, Conversation.SPREAD).forEach(trial::demandTask);
    }

    /** The minimiser is told that some histories of full length fail, so that it tries forms of forms. */
    private static <T> void playTamerForms(Arbitrary<List<T>> histories, Consumer<List<T>> play) {
        Random random = new Random(1);
        List<List<T>> played = new ArrayList<>();
        for (int number = 0; number < HISTORIES; number++) {
            List<T> history = histories.generator(1).next(random).value();
            int end = played.size() + TRIES;
            Minimiser.minimise(
                    history,
                    tamer -> {
                        if (tamer.size() < history.size()) {
                            return false;
                        }
                        play.accept(tamer);
                        played.add(tamer);
                        return random.nextInt(3) == 0;
                    },
                    () -> played.size() >= end);
        }
        assertThat(played).hasSizeGreaterThan(HISTORIES);
    }
}
