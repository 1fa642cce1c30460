package gossipkit.tests.sketch.history;

import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import java.util.List;
import net.jqwik.api.Arbitrary;

/**
 * Generates the "sketch" histories that test how {@code add} updates the 2^precision HyperLogLog registers. Ranks
 * (leading zeros of a hash + 1) go up to 64 minus the precision; the one higher rank has a check of its own.
 */
public final class RegisterHistories {

    /** How many histories {@link #ordinary} needs to go through all its settings and items. */
    public static final int ORDINARY = 26;

    /** How many precisions there are, from 4 to 16. */
    public static final int PRECISIONS = 13;

    /** How many histories {@link #everyRank} has. */
    public static final int SWEEPS = 2;

    private RegisterHistories() {}

    /** Few registers, which are hit again and again. Small filters fill up, and then take every item for an old one. */
    public static Arbitrary<List<Step>> ordinary() {
        return HistoryBuilder.all("registers", (script, draw) -> {
            SketchSettings settings = script.begin(script.nextSettings());
            int precision = settings.precision();
            List<Integer> registers = draw.steps(3, () -> draw.below(1 << precision));
            script.similarPair(draw.number()).forEach(item -> script.then(Step.add(item)));
            script.fillTo(
                    14,
                    () -> script.then(
                            switch (draw.below(8)) {
                                case 0 -> Step.ask(script.plainItem());
                                case 1 -> Step.add(script.knownItem());
                                case 2, 3 -> Step.add(script.plainItem());
                                case 4 -> Step.add(script.ranked(draw.of(registers), awkwardRank(draw, precision)));
                                default -> Step.add(script.ranked(draw.of(registers), draw.between(1, 9)));
                            }));
        });
    }

    /** For each precision: the registers at both ends and in the middle, and low and high ranks. */
    public static Arbitrary<List<Step>> everyPrecision() {
        return HistoryBuilder.all("precisions", (script, draw) -> {
            int precision = 4 + draw.number() % PRECISIONS;
            script.begin(script.nextSettings().withPrecision(precision));
            int count = 1 << precision;
            int highest = Long.SIZE - precision;
            script.then(
                    Step.add(script.ranked(1, 1)),
                    Step.add(script.ranked(count / 2 - 1, highest - 1)),
                    Step.add(script.ranked(count / 2, highest)),
                    Step.add(script.ranked(count - 1, draw.of(1, highest))),
                    Step.add(script.ranked(0, draw.of(2, highest))));
            script.fillTo(9, () -> script.then(Step.add(script.plainItem())));
        });
    }

    /** Every rank, in two registers of its own; and one long history. */
    public static Arbitrary<List<Step>> everyRank() {
        return HistoryBuilder.all("ranks", (script, draw) -> {
            int precision = draw.number() == 0 ? 7 : 11;
            script.begin(new SketchSettings(new Shape(300, 2), script.anySalt(), precision));
            if (draw.number() == 0) {
                for (int register = 0; register < 1 << precision; register++) {
                    int rank = 1 + register % (Long.SIZE - precision);
                    script.then(Step.add(script.ranked(register, rank)));
                }
            } else {
                Item.numbered("item", Awkward.SIZES.get(Awkward.SIZES.size() - 1))
                        .forEach(item -> script.then(Step.add(item)));
            }
        });
    }

    private static int awkwardRank(Draw draw, int precision) {
        int highest = Long.SIZE - precision;
        return draw.of(15, 16, 31, 32, 33, 33 - precision, 34 - precision, highest - 1, highest);
    }
}
