package gossipkit.solution.swim;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.tests.Minimiser;
import gossipkit.tests.Subject;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The forms that the minimiser tries for the moves of a history. */
class SimplerHistoriesTest {

    private static final int HISTORIES = 100;
    private static final int TASKS = 10;

    private final Random random = new Random(1);

    @BeforeEach
    void bind() {
        Subject.bind(
                (type, arguments) -> new GossipProtocol(
                        (MemberId) arguments[0],
                        (Address) arguments[1],
                        (GossipConfig) arguments[2],
                        (RandomGenerator) arguments[3],
                        (InstantSource) arguments[4]),
                1);
    }

    @AfterEach
    void unbind() {
        Subject.bind(null, 0);
    }

    @Test
    void aRightClassPassesHistoriesOfSimplerMoves() {
        for (List<Move> history : histories().limit(HISTORIES).toList()) {
            List<Move> simpler = history.stream().flatMap(this::anyForm).toList();

            assertThat(simpler).isNotEqualTo(history);
            IntStream.rangeClosed(0, TASKS).forEach(task -> Histories.demandRulesOf(task, simpler));
        }
    }

    @Test
    void nothingAwkwardStaysThatIsNotNeeded() {
        List<Move> awkward = histories()
                .flatMap(List::stream)
                .filter(move -> move.awkward().isPresent() && !move.toString().startsWith("Setting"))
                .distinct()
                .toList();

        assertThat(awkward)
                .isNotEmpty()
                .allSatisfy(move -> assertThat(Minimiser.minimise(List.of(move), moves -> !moves.isEmpty(), () -> false)
                                .awkward())
                        .as("%s", move)
                        .isEmpty());
    }

    private Stream<List<Move>> histories() {
        return new Histories()
                .get().generator(1).stream(random).limit(Histories.COUNT).map(history -> history.value());
    }

    /** The move itself, one of its simpler forms, its parts, or nothing. */
    private Stream<Move> anyForm(Move move) {
        List<List<Move>> forms = new ArrayList<>(List.of(List.of(move), move.parts()));
        move.simpler().forEach(simpler -> forms.add(List.of(simpler)));
        return forms.get(random.nextInt(forms.size())).stream();
    }
}
