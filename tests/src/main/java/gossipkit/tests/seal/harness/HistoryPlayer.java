package gossipkit.tests.seal.harness;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.seal.harness.Move.Again;
import gossipkit.tests.seal.harness.Move.Aged;
import gossipkit.tests.seal.harness.Move.Burst;
import gossipkit.tests.seal.harness.Move.ClockStart;
import gossipkit.tests.seal.harness.Move.Cluster;
import gossipkit.tests.seal.harness.Move.Copy;
import gossipkit.tests.seal.harness.Move.Crowd;
import gossipkit.tests.seal.harness.Move.Forge;
import gossipkit.tests.seal.harness.Move.MaxAge;
import gossipkit.tests.seal.harness.Move.Message;
import gossipkit.tests.seal.harness.Move.Neighbour;
import gossipkit.tests.seal.harness.Move.PeerRate;
import gossipkit.tests.seal.harness.Move.Saying;
import gossipkit.tests.seal.harness.Move.Sealing;
import gossipkit.tests.seal.harness.Move.TotalRate;
import gossipkit.tests.seal.harness.Move.Wait;
import gossipkit.tests.seal.harness.Move.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays a "seal" history on alice, who runs the subject, and stops at the first wrong answer of {@code admit}. */
final class HistoryPlayer {

    /** After this time, a wait is cut to 2^32 ms, so that the nanoseconds since 1970 still fit into a long. */
    private static final long LATE_MILLIS = 1_000_000_000_000L;

    private final List<Move> history;
    private final Referee referee;
    private final Scene scene;
    private final ObservedGate alice;
    private final List<Sealed> sealed = new ArrayList<>();
    private Sealed lastDelivered;
    private boolean sealsWrongly;
    private String neighbour = Scene.BOB;
    private Age age = Age.NONE;
    private Forgery forgery = Forgery.NONE;
    private Payload payload = Payload.USUAL;

    private HistoryPlayer(List<Move> history, Referee referee) {
        this.history = history.stream()
                .flatMap(move ->
                        move instanceof Burst || move instanceof Crowd ? move.parts().stream() : Stream.of(move))
                .toList();
        this.referee = referee;
        SealConfig usual = SealConfig.defaults();
        SealConfig config = new SealConfig(
                first(Cluster.class).map(Cluster::name).orElse(usual.cluster()),
                first(Window.class).map(Window::size).orElse(usual.window()),
                first(MaxAge.class).map(MaxAge::millis).map(Duration::ofMillis).orElse(usual.maxAge()),
                first(PeerRate.class).map(PeerRate::tokens).orElse(usual.peerRate()),
                first(TotalRate.class).map(TotalRate::tokens).orElse(usual.totalRate()));
        scene = new Scene(
                config,
                all(Message.class)
                        .map(Message::origin)
                        .filter(ParticipantNames::isMember)
                        .distinct()
                        .toList(),
                first(ClockStart.class).map(ClockStart::millis).orElse(Time.USUAL_BEGIN_MILLIS));
        alice = scene.gate(Scene.ALICE);
    }

    /** Plays the history. A call that throws fails only rule R1, not every rule that histories test. */
    static void play(List<Move> history, Referee referee) {
        referee.begins(Concern.ROBUSTNESS.task());
        HistoryPlayer player = new HistoryPlayer(history, referee);
        player.history.forEach(player::play);
    }

    private <M extends Move> Stream<M> all(Class<M> type) {
        return history.stream().filter(type::isInstance).map(type::cast);
    }

    private <M extends Move> Optional<M> first(Class<M> type) {
        return all(type).findFirst();
    }

    private void play(Move move) {
        switch (move) {
            case Wait wait ->
                scene.pass(
                        Math.min(wait.millis(), scene.nowMillis() > LATE_MILLIS ? 1L << Integer.SIZE : Long.MAX_VALUE));
            case Neighbour next -> neighbour = next.name();
            case Aged next -> age = next.age();
            case Forge next -> forgery = next.way();
            case Saying next -> payload = next.payload();
            case Sealing sealing -> IntStream.range(0, sealing.messages()).forEach(count -> seal());
            case Message message -> send(message);
            case Again again
            when !sealed.isEmpty() -> deliver(sealed.get(Math.max(0, sealed.size() - 1 - again.back())));
            case Copy _ when lastDelivered != null -> deliver(lastDelivered);
            case Again _, Copy _ -> {}
            // The constructor has read the settings, and has replaced each series with its parts.
            case Window _, MaxAge _, PeerRate _, TotalRate _, Cluster _, ClockStart _, Burst _, Crowd _ -> {}
        }
    }

    /** After a wrongly sealed message the run goes on to check verdicts, but alice seals no more messages. */
    private void seal() {
        try {
            if (!sealsWrongly) {
                sealed.add(alice.demandSealed(payload.bytes()));
            }
        } catch (RuleBroken broken) {
            sealsWrongly = true;
            referee.note(Concern.SEALING.task(), broken);
        }
    }

    private void send(Message move) {
        SealConfig config = scene.config();
        long number = move.leap().from(alice.highestAccepted(move.origin()).orElse(Traffic.FIRST), config.window());
        // No message can be older than 1970.
        long ageMillis = Math.min(age.millis(config.maxAge().toMillis(), scene.nowMillis()), scene.nowMillis());
        age = Age.NONE;
        sealed.add(scene.message(move.origin(), number, payload.bytes(), ageMillis));
        deliver(sealed.get(sealed.size() - 1));
    }

    private void deliver(Sealed genuine) {
        lastDelivered = forgery.of(genuine, neighbour, scene);
        forgery = Forgery.NONE;
        alice.judge(neighbour, lastDelivered)
                .ifPresent(broken -> referee.stop(Concern.ofRule(broken.rule()).task(), broken));
    }
}
