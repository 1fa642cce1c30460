package gossipkit.tests.seal.harness;

import static gossipkit.tests.Demands.demandEqual;

import gossipkit.net.Bytes;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Verdict;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Scripts;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Trial;
import gossipkit.tests.seal.harness.Move.Kind;
import gossipkit.tests.seal.harness.Player.Mistake;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;

/** The histories of a grade: any messages, with any settings. All checks get the same; the first wrong verdict ends one. */
public final class Histories implements ArbitrarySupplier<List<Move>> {

    /** How many there are: the tries of a check that plays them. */
    public static final int COUNT = 100;

    /** Stands for the rules S1 to S3, of the messages that a gate seals. */
    public static final String SEALING = "S1";

    private static final int LARGE = 3;
    private static final int MESSAGES_MAX = 40;

    /** The first steps are near the highest number; the first waits are short. */
    private static final int USUAL = 5;

    /** The verdicts in the order of their rules. A4 is about tokens. */
    private static final List<Verdict> ORDER =
            List.of(Verdict.STRANGER, Verdict.STALE, Verdict.REPLAYED, Verdict.TOO_MUCH);

    @Override
    public Arbitrary<List<Move>> get() {
        return Scripts.of(
                "seal history",
                draw -> draw.number() < COUNT - LARGE ? any(draw) : large(draw),
                UnaryOperator.identity());
    }

    /** Some histories of their own, none of them large. */
    public static Arbitrary<List<Move>> mixed() {
        return Scripts.of("seal mixed", Histories::any, UnaryOperator.identity());
    }

    private static List<Move> any(Draw draw) {
        List<Move> moves = new ArrayList<>(List.of(
                new Move(Kind.WINDOW, 0, draw.of(1, 2, 5, 32, 33, 63, 64, 65, 100, 128, 1_000, 1_024)),
                new Move(Kind.MAX_AGE, 0, draw.of(1, 750, 1_500, 30_000, 3_600_000)),
                new Move(Kind.CLUSTER, 0, draw.number() % Awkward.NAMES.size())));
        List<Kind> mix = new ArrayList<>(draw.mix(List.of(
                Kind.WAIT,
                Kind.NEIGHBOUR,
                Kind.AGE,
                Kind.FORGE,
                Kind.AGAIN,
                Kind.MESSAGE,
                Kind.MESSAGE,
                Kind.MESSAGE)));
        mix.addAll(List.of(Kind.SEAL, Kind.PAYLOAD, Kind.COPY, Kind.COPY));
        int burst = draw.of(1, 2, 3, 7, 12);
        if (draw.oneIn(2)) {
            moves.add(new Move(Kind.PEER_RATE, 0, draw.of(burst, burst, burst, 1_500, 100_000)));
            moves.add(new Move(Kind.TOTAL_RATE, 0, draw.of(1, 3, 5, 11, 1_500, 100_000)));
            mix.addAll(List.of(Kind.BURST, Kind.WAIT));
        }
        moves.add(new Move(Kind.SEAL, 0, 1));
        int first = draw.oneIn(2) ? 0 : draw.below(Parties.ORIGINS.size() - 2);
        if (draw.number() % 32 == 31) {
            moves.addAll(sweep());
        }
        int firstNeighbour = draw.of(0, 0, 3, 5, Parties.NEIGHBOURS.size() - 3);
        int origins = draw.of(1, 2, 2, 3, 6);
        boolean odd = draw.oneIn(2);
        moves.addAll(draw.steps(MESSAGES_MAX + draw.number() / 2, () -> {
            Kind kind = draw.of(mix);
            int choice = switch (kind) {
                case WAIT -> draw.below(odd ? Player.WAITS.size() : USUAL + 2);
                case AGE -> draw.below(Player.AGES);
                case FORGE -> draw.below(Forgeries.COUNT);
                case PAYLOAD -> draw.below(Player.PAYLOADS.size() - 1);
                case MESSAGE -> draw.below(draw.oneIn(2) ? USUAL : odd ? Player.STEPS : Player.STEPS - USUAL);
                case BURST -> burst + 1;
                case SEAL -> 1;
                default -> draw.below(USUAL);
            };
            return new Move(
                    kind,
                    kind == Kind.NEIGHBOUR ? firstNeighbour + draw.below(3) : first + draw.below(origins),
                    choice);
        }));
        return moves;
    }

    /**
     * Other members sign for bob, his number takes every kind of step, and each origin is heard once. Time passes, for
     * new tokens.
     */
    private static List<Move> sweep() {
        List<Move> moves = new ArrayList<>();
        moves.add(new Move(Kind.NEIGHBOUR, Parties.NEIGHBOURS.indexOf(Scene.CAROL), 0));
        for (int way = Forgeries.FIRST_OF_MEMBER; way < Forgeries.COUNT; way++) {
            moves.addAll(List.of(
                    new Move(Kind.MESSAGE, 0, 0),
                    new Move(Kind.WAIT, 0, USUAL),
                    new Move(Kind.FORGE, 0, way),
                    new Move(Kind.MESSAGE, 0, 0),
                    new Move(Kind.WAIT, 0, USUAL)));
        }
        IntStream.range(0, Player.STEPS)
                .forEach(step -> moves.addAll(List.of(new Move(Kind.MESSAGE, 0, step), new Move(Kind.WAIT, 0, USUAL))));
        IntStream.range(0, Parties.ORIGINS.size()).forEach(origin -> moves.add(new Move(Kind.MESSAGE, origin, 0)));
        return moves;
    }

    /** Many neighbours and origins; a wide window and a large bucket; or a long life with a large payload at its end. */
    private static List<Move> large(Draw draw) {
        int many = Collections.max(Awkward.SIZES);
        int which = COUNT - 1 - draw.number();
        List<Move> moves = new ArrayList<>(List.of(
                new Move(Kind.WINDOW, 0, 1_024),
                new Move(Kind.PEER_RATE, 0, List.of(1, many, 7).get(which)),
                new Move(Kind.TOTAL_RATE, 0, 100_000)));
        if (which == 0) {
            // Some bring a stranger's message, and so never get a bucket.
            moves.add(new Move(Kind.CROWD, Awkward.MANY, many + Awkward.SIZES.get(0)));
            moves.add(new Move(Kind.CROWD, 2, Awkward.SIZES.get(0)));
        } else if (which == 1) {
            moves.addAll(List.of(
                    new Move(Kind.BURST, 0, many + 1), new Move(Kind.WAIT, 0, 2), new Move(Kind.BURST, 0, many / 9)));
        } else {
            for (int round = 0; round < Awkward.MANY / 2; round++) {
                moves.addAll(
                        List.of(new Move(Kind.WAIT, 0, 2), new Move(Kind.MESSAGE, 0, 0), new Move(Kind.SEAL, 0, 2)));
            }
            moves.addAll(List.of(new Move(Kind.WAIT, 0, 6), new Move(Kind.PAYLOAD, 0, 3), new Move(Kind.SEAL, 0, 1)));
            moves.addAll(List.of(new Move(Kind.FORGE, 0, 8), new Move(Kind.MESSAGE, 0, 0)));
        }
        IntStream.of(0, many, Awkward.MANY, 1_000).forEach(back -> moves.add(new Move(Kind.AGAIN, 0, back)));
        IntStream.range(0, 2).forEach(origin -> moves.add(new Move(Kind.MESSAGE, origin, 1)));
        return moves;
    }

    /** A history for {@link Trial#demandRobustness}. */
    public static Trial trial(List<Move> history) {
        return new Trial(history, history.size(), referee -> play(rule -> true, history), () -> demandBasics("R1"));
    }

    /**
     * Plays a history.
     *
     * @param rule the only rule that counts; R1 for a call that throws
     * @throws RuleBroken if the first wrong verdict breaks it, or if not even a plain message is accepted
     */
    public static void demand(String rule, List<Move> history) {
        SharedRuns.judge(rule, "basics of " + rule, () -> {
            demandBasics(rule);
            return Set.of();
        });
        SharedRuns.judge(rule, history, () -> playUntilCrash(rule, history));
    }

    /** Without this, a gate that does nothing would pass: its runs end at a mistake of another rule. */
    private static void demandBasics(String rule) {
        Scene plain = Scene.begin(SealConfig.defaults());
        ObservedGate gate = plain.gate(Scene.ALICE);
        if (rule.equals(SEALING)) {
            demandEqual(
                    rule,
                    "payload",
                    Bytes.utf8("hello"),
                    gate.seal(rule, "hello").payload());
        } else if (gate.admit(Scene.BOB, plain.message(Scene.BOB, "node3 is up"))
                == gate.admit(Scene.BOB, plain.message(Scene.MALLORY, "node3 leaves"))) {
            throw new RuleBroken(rule, "different verdicts for a member and for a stranger", "the same verdict");
        }
    }

    /** A crash costs R1 only, and not each rule that these histories are about. */
    private static Set<String> playUntilCrash(String rule, List<Move> history) {
        try {
            return play(rule::equals, history);
        } catch (RuntimeException crash) {
            if (rule.equals("R1")) {
                throw crash;
            }
            return Set.of("R1");
        }
    }

    private static Set<String> play(Predicate<String> counts, List<Move> history) {
        Player player = new Player(history);
        Optional<Mistake> mistake = player.play();
        Set<String> blamed = new HashSet<>();
        player.wrongSeal().ifPresent(broken -> {
            if (counts.test(SEALING)) {
                throw broken;
            }
            blamed.add(SEALING);
        });
        mistake.ifPresent(wrong -> {
            String rule = brokenBy(wrong, player);
            if (counts.test(rule)) {
                String verdicts = wrong.right().stream().map(Verdict::name).collect(Collectors.joining(" or "));
                throw new RuleBroken(
                        rule,
                        verdicts + " for " + wrong.message().origin() + "'s message "
                                + wrong.message().number() + " of the time "
                                + wrong.message().timeMillis() + ", when the clock shows " + player.nowMillis(),
                        String.valueOf(wrong.said()));
            }
            blamed.add(rule);
        });
        return blamed;
    }

    /** The first rule whose verdict is said wrongly, or is not said. */
    private static String brokenBy(Mistake mistake, Player player) {
        Verdict first = ORDER.stream()
                .filter(verdict -> verdict == mistake.said() || mistake.right().equals(List.of(verdict)))
                .findFirst()
                .orElse(Verdict.FORGED);
        return switch (first) {
            case STRANGER -> "A1";
            case STALE -> "A2";
            case REPLAYED -> mistake.said() == Verdict.REPLAYED && player.isPoisoned() ? "A6" : "A3";
            case TOO_MUCH -> "A4";
            default -> "A5";
        };
    }
}
