package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Awkward;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import gossipkit.tests.seal.harness.Move.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Brings the messages of a history to alice's gate, with the rules beside it, until a verdict is wrong. */
final class Player {

    /** In milliseconds. The last ones are beyond an int, and as far as from 1970 to today. */
    static final List<Long> WAITS =
            List.of(1L, 7L, 100L, 333L, 999L, 1_000L, 2_500L, 31_000L, 3_700_000L, 1L << 32, 1_700_000_000_000L);

    static final int STEPS = 23;
    static final int AGES = 9;

    /** The last two are no text, and longer than a short can count. */
    static final List<Bytes> PAYLOADS =
            List.of(Bytes.utf8("node3 is up"), Bytes.of(), Bytes.parse("ff8000"), Bytes.of(new byte[Awkward.HUGE]));

    /** Later than this, the nanoseconds since 1970 would soon be too many for a long. */
    private static final long LATE_MILLIS = 1_000_000_000_000L;

    /** A verdict that the rules do not allow. */
    record Mistake(List<Verdict> right, Verdict said, String from, Sealed message) {}

    /** A message that has come, and when. */
    private record Arrival(long atMillis, String from, Sealed message, Verdict said) {}

    private final List<Move> history;
    private final Scene scene;
    private final ObservedGate gate;
    private final ExpectedGate expected;
    private final OwnMessages own;
    private final Map<String, Long> highest = new HashMap<>();
    private final List<Sealed> sealed = new ArrayList<>();
    private final List<Arrival> arrivals = new ArrayList<>();
    private String neighbour = Scene.BOB;
    private int age;
    private int forgery;
    private int payload;

    Player(List<Move> history) {
        this.history = history;
        SealConfig usual = SealConfig.defaults();
        SealConfig config = new SealConfig(
                setting(Kind.CLUSTER).map(Awkward.NAMES::get).orElse(usual.cluster()),
                setting(Kind.WINDOW).orElse(usual.window()),
                setting(Kind.MAX_AGE).map(Duration::ofMillis).orElse(usual.maxAge()),
                setting(Kind.PEER_RATE).orElse(usual.peerRate()),
                setting(Kind.TOTAL_RATE).orElse(usual.totalRate()));
        scene = Scene.begin(
                config,
                history.stream()
                        .flatMap(move -> switch (move.kind()) {
                            case MESSAGE, BURST -> Stream.of(move.who());
                            case CROWD -> IntStream.range(0, move.who()).boxed();
                            default -> Stream.<Integer>of();
                        })
                        .map(Parties::origin)
                        .filter(Parties::isMember)
                        .toList());
        gate = scene.gate(Scene.ALICE);
        own = new OwnMessages(gate, scene);
        expected = new ExpectedGate(Scene.ALICE, scene);
    }

    private Optional<Integer> setting(Kind kind) {
        return history.stream()
                .filter(move -> move.kind() == kind)
                .map(Move::choice)
                .findFirst();
    }

    Optional<Mistake> play() {
        for (Move move : history) {
            Optional<Mistake> mistake = play(move);
            if (mistake.isPresent()) {
                return mistake;
            }
        }
        return Optional.empty();
    }

    private Optional<Mistake> play(Move move) {
        switch (move.kind()) {
            case WAIT ->
                scene.pass(Math.min(WAITS.get(move.choice()), nowMillis() > LATE_MILLIS ? 1L << 32 : Long.MAX_VALUE));
            case NEIGHBOUR -> neighbour = Parties.neighbour(move.who());
            case AGE -> age = move.choice();
            case FORGE -> forgery = move.choice();
            case COPY -> {
                return arrivals.isEmpty()
                        ? Optional.empty()
                        : bring(arrivals.get(arrivals.size() - 1).message());
            }
            case PAYLOAD -> payload = move.choice();
            case SEAL ->
                IntStream.range(0, move.choice())
                        .forEach(count -> own.seal(PAYLOADS.get(payload)).ifPresent(sealed::add));
            case MESSAGE -> {
                return send(Parties.origin(move.who()), move.choice());
            }
            case BURST, CROWD -> {
                return sendMany(move);
            }
            case AGAIN -> {
                return sealed.isEmpty()
                        ? Optional.empty()
                        : bring(sealed.get(Math.max(0, sealed.size() - 1 - move.choice())));
            }
            default -> {
                // A setting holds from the start.
            }
        }
        return Optional.empty();
    }

    private Optional<Mistake> send(String origin, int step) {
        sealed.add(scene.message(origin, number(origin, step), PAYLOADS.get(payload), age()));
        return bring(sealed.get(sealed.size() - 1));
    }

    private Optional<Mistake> sendMany(Move move) {
        boolean crowd = move.kind() == Kind.CROWD;
        Optional<Mistake> mistake = Optional.empty();
        for (int count = 0; count < move.choice() && mistake.isEmpty(); count++) {
            neighbour = crowd ? Parties.neighbour(count) : neighbour;
            mistake = send(Parties.origin(crowd ? count % move.who() : move.who()), 0);
        }
        return mistake;
    }

    /** What was wrong with a message that the gate has sealed, if anything. */
    Optional<RuleBroken> wrongSeal() {
        return own.mistake();
    }

    /** Near the highest, at both edges of the window, around the widths of int and long, and at the ends of the range. */
    private long number(String origin, int choice) {
        long window = scene.config().window();
        long step = List.of(
                        1L,
                        0L,
                        -1L,
                        2L,
                        -2L,
                        1 - window,
                        -window,
                        -1 - window,
                        window - 1,
                        window,
                        window + 1,
                        -window / 2,
                        window / 2,
                        32L,
                        -32L,
                        64L,
                        -64L,
                        65L,
                        1L << 31,
                        1L << 32,
                        -(1L << 32),
                        Long.MAX_VALUE,
                        -Long.MAX_VALUE)
                .get(choice);
        long before = highest.getOrDefault(origin, Traffic.FIRST);
        return step > Long.MAX_VALUE - before ? Long.MAX_VALUE : Math.max(0, before + step);
    }

    private long age() {
        long limit = scene.config().maxAge().toMillis();
        long now = scene.nowMillis();
        long millis = List.of(
                        0L, limit, limit + 1, -limit, -limit - 1, limit / 2, now, now - Long.MAX_VALUE, -(1L << 32))
                .get(age);
        age = 0;
        return millis;
    }

    private Optional<Mistake> bring(Sealed genuine) {
        Sealed message = Forgeries.of(genuine, forgery, neighbour, scene);
        forgery = 0;
        List<Verdict> right = expected.verdicts(neighbour, message);
        Verdict said = gate.admit(neighbour, message);
        arrivals.add(new Arrival(scene.nowMillis(), neighbour, message, said));
        if (said == null || !right.contains(said)) {
            return Optional.of(new Mistake(right, said, neighbour, message));
        }
        expected.said(said, neighbour, message);
        if (said == Verdict.ACCEPTED) {
            highest.merge(message.origin(), message.number(), Math::max);
        }
        return Optional.empty();
    }

    long nowMillis() {
        return scene.nowMillis();
    }

    /** A6: whether a gate that has seen only the accepted messages takes the last one for no repetition. */
    boolean isPoisoned() {
        Time time = new Time();
        Seal fresh = Subject.make(Seal.class, scene.keyring(Scene.ALICE), scene.config(), time);
        Verdict said = null;
        for (Arrival arrival : arrivals) {
            if (arrival.said() == Verdict.ACCEPTED || arrival == arrivals.get(arrivals.size() - 1)) {
                time.pass(arrival.atMillis() - time.millis());
                said = fresh.admit(Scene.address(arrival.from()), arrival.message());
            }
        }
        return said != Verdict.REPLAYED;
    }
}
