package gossipkit.tests.sketch.history;

import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Draw;
import gossipkit.tests.sketch.model.Step;
import java.util.List;
import net.jqwik.api.Arbitrary;

/** Generates the "sketch" histories that test {@code estimate}. Most of them fill the registers by {@code merge}. */
public final class EstimateHistories {

    public static final int TRIES = 16;

    /** The number of histories in {@link #highRanks}. */
    public static final int HIGH = 7;

    private EstimateHistories() {}

    /** Estimates between all calls that change the registers, and some that do not. */
    public static Arbitrary<List<Step>> ordinary() {
        return HistoryBuilder.all("estimate", (script, draw) -> {
            SketchSettings settings = script.begin(script.nextSettings());
            int precision = settings.precision();
            if (draw.number() % 2 == 1) {
                script.then(script.anyLoad(1, 50));
            }
            script.fillTo(20, () -> {
                script.then(
                        switch (draw.below(8)) {
                            case 0 -> Step.add(script.plainItem());
                            case 1 -> Step.add(script.knownItem());
                            case 2, 3 -> Step.add(script.ranked(draw.below(1 << precision), draw.of(2, 5, 8, 32, 40)));
                            case 4 -> Step.merge(settings, script.some(draw.between(0, 5), script::plainItem));
                            case 5 ->
                                Step.merge(MergeHistories.misfit(draw, settings), script.some(5, script::plainItem));
                            default -> script.anyLoad(0.05, script.steps().size());
                        });
                script.then(draw.steps(draw.of(0, 1, 1, 1, 2), Step::estimate).toArray(Step[]::new));
            });
        });
    }

    /** For each precision: an empty sketch, a small count, and one so large that each digit of E1's alpha matters. */
    public static Arbitrary<List<Step>> everyPrecision() {
        return HistoryBuilder.all("alphas", (script, draw) -> {
            int precision = 4 + draw.number() % RegisterHistories.PRECISIONS;
            SketchSettings settings = script.begin(Step.SMALL.withPrecision(precision));
            script.then(Step.estimate());
            for (double load : List.of(script.anyMagnitude(0.1, 2), Math.scalb(1.0, 26 - precision))) {
                script.then(Step.mergeLoad(settings, script.anyLong(), load), Step.estimate());
            }
        });
    }

    /**
     * Raw estimates (rule E1) around 2.5 times the number of registers, where the formula for small counts (E2) ends,
     * with no, one or many empty registers. Then estimates where other HyperLogLog versions correct a bias.
     */
    public static Arbitrary<List<Step>> smallRange() {
        return HistoryBuilder.all("small range", (script, draw) -> {
            int precision = 4 + draw.number() / 4 % 4 * 2;
            SketchSettings settings = script.begin(Step.SMALL.withPrecision(precision));
            int emptyRegisters = List.of(1, 0, 2, (1 << precision) / 8).get(draw.number() % 4);
            if (emptyRegisters == 0) {
                script.then(Step.mergeEqual(settings, 1), Step.estimate());
            }
            script.then(
                    Step.mergeBorder(settings, emptyRegisters, false),
                    Step.estimate(),
                    Step.mergeBorder(settings, emptyRegisters, true),
                    Step.estimate(),
                    script.anyLoad(0.3, 3),
                    Step.estimate());
        });
    }

    /** Ranks up to the highest, reached in small steps or in leaps. */
    public static Arbitrary<List<Step>> highRanks() {
        return HistoryBuilder.all("high ranks", (script, draw) -> {
            int precision = List.of(4, 7, 10).get(draw.number() % 3);
            SketchSettings settings = script.begin(Step.SMALL.withPrecision(precision));
            if (draw.number() < 3) {
                raiseRanksStepwise(script, settings);
            } else {
                jumpToHighRanks(script, draw, settings);
            }
        });
    }

    /** Jumps from low ranks to high ones, so that a sum that is updated instead of recomputed loses its precision. */
    private static void jumpToHighRanks(HistoryBuilder script, Draw draw, SketchSettings settings) {
        int precision = settings.precision();
        script.then(Step.add(script.plainItem()), Step.estimate());
        if (draw.number() == 3) {
            for (int register : draw.shuffled(1 << precision)) {
                script.then(Step.add(script.ranked(register, draw.between(53, 58))));
            }
        } else {
            script.then(Step.mergeLoad(settings, script.anyLong(), Math.scalb(1.0, 58 - precision)));
        }
        script.then(Step.estimate());
    }

    /** Estimates beyond every int, every exact double and every long. */
    private static void raiseRanksStepwise(HistoryBuilder script, SketchSettings settings) {
        int precision = settings.precision();
        for (int magnitude : List.of(20, 29, 31, 32, 33, 36, 44, 54, 62, 63, 64, 65)) {
            int rank = magnitude - precision;
            script.then(Step.mergeEqual(settings, rank), Step.estimate());
            if (rank % 2 == 0 && magnitude > 33) {
                script.then(Step.mergeLoad(settings, script.anyLong(), Math.scalb(0.3, rank)), Step.estimate());
            }
        }
    }
}
