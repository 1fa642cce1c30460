package gossipkit.tests.seal.harness;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Verdict;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Scripts;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.seal.harness.Move.Kind;
import gossipkit.tests.seal.harness.Player.Mistake;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;

/** The histories of a grade: any messages, with any settings. All checks get the same; the first wrong verdict ends one. */
public final class Histories implements ArbitrarySupplier<List<Move>> {

    /** How many there are: the tries of a check that plays them. */
    public static final int COUNT = 150;

    private static final int LARGE = 4;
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

    private static List<Move> any(Draw draw) {
        List<Move> moves = new ArrayList<>(List.of(
                new Move(Kind.WINDOW, 0, draw.of(1, 2, 5, 32, 33, 64, 65, 100, 128, 1_000)),
                new Move(Kind.MAX_AGE, 0, draw.of(1, 750, 1_500, 30_000, 3_600_000)),
                new Move(Kind.CLUSTER, 0, draw.below(Awkward.NAMES.size()))));
        if (draw.oneIn(2)) {
            moves.add(new Move(Kind.PEER_RATE, 0, draw.of(1, 2, 3, 7, 1_500, 100_000)));
            moves.add(new Move(Kind.TOTAL_RATE, 0, draw.of(1, 3, 5, 11, 1_500, 100_000)));
        }
        int first = draw.oneIn(2) ? 0 : draw.below(Player.ORIGINS.size() - 2);
        int origins = draw.of(1, 2, 2, 3, 6);
        boolean odd = draw.oneIn(2);
        List<Kind> mix = draw.mix(List.of(
                Kind.WAIT, Kind.NEIGHBOUR, Kind.AGE, Kind.FORGE, Kind.AGAIN, Kind.MESSAGE, Kind.MESSAGE, Kind.MESSAGE));
        moves.addAll(draw.steps(MESSAGES_MAX + draw.number() / 3, () -> {
            Kind kind = draw.of(mix);
            int choices = switch (kind) {
                case WAIT -> odd ? Player.WAITS.size() : USUAL + 2;
                case AGE -> Player.AGES;
                case FORGE -> Player.FORGERIES;
                case MESSAGE -> draw.oneIn(2) ? USUAL : odd ? Player.STEPS : Player.STEPS - USUAL;
                default -> USUAL;
            };
            return new Move(
                    kind, kind == Kind.NEIGHBOUR ? draw.below(4) : first + draw.below(origins), draw.below(choices));
        }));
        return moves;
    }

    /** Many origins, many neighbours, a wide window, or a large bucket. All that has come then comes once more. */
    private static List<Move> large(Draw draw) {
        int which = draw.number() % LARGE;
        List<Move> moves = new ArrayList<>(List.of(
                new Move(Kind.WINDOW, 0, 2 * Awkward.MANY),
                new Move(Kind.PEER_RATE, 0, which == 1 ? 1 : which == 3 ? Awkward.MANY - 2 : 4 * Awkward.MANY),
                new Move(Kind.TOTAL_RATE, 0, 4 * Awkward.MANY)));
        for (int index = 0; index < 2 * Awkward.MANY; index++) {
            int who = index % Awkward.MANY;
            moves.add(new Move(Kind.NEIGHBOUR, which == 1 ? who : 0, 0));
            boolean again = index >= Awkward.MANY && which % 2 == 0;
            moves.add(
                    again
                            ? new Move(Kind.AGAIN, 0, Awkward.MANY - 1 - who)
                            : new Move(Kind.MESSAGE, which == 0 ? who : 0, 0));
        }
        return moves;
    }

    /**
     * Plays a history.
     *
     * @param rule the only rule that counts; R1 for a call that throws
     * @throws RuleBroken if the first wrong verdict breaks it, or if not even a plain message is accepted
     */
    public static void demand(String rule, List<Move> history) {
        SharedRuns.judge(rule, history, () -> {
            Scene plain = Scene.begin(SealConfig.defaults());
            plain.gate(Scene.ALICE).demand(rule, Verdict.ACCEPTED, Scene.BOB, plain.message(Scene.BOB, "node3 is up"));
            try {
                return play(rule, history);
            } catch (RuntimeException crash) {
                // A crash costs R1 only, and not each rule that these histories are about.
                if (rule.equals("R1")) {
                    throw crash;
                }
                return Set.of("R1");
            }
        });
    }

    private static Set<String> play(String rule, List<Move> history) {
        Player player = new Player(history);
        Optional<Mistake> mistake = player.play();
        if (mistake.isEmpty()) {
            return Set.of();
        }
        String broken = brokenBy(mistake.get(), player);
        if (broken.equals(rule)) {
            Mistake wrong = mistake.get();
            String verdicts = wrong.right().stream().map(Verdict::name).collect(Collectors.joining(" or "));
            throw new RuleBroken(
                    rule,
                    verdicts + " for " + wrong.message().origin() + "'s message "
                            + wrong.message().number() + " of the time "
                            + wrong.message().timeMillis() + ", when the clock shows " + player.nowMillis(),
                    String.valueOf(wrong.said()));
        }
        return Set.of(broken);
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
