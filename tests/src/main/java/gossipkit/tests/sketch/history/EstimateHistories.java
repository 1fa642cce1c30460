package gossipkit.tests.sketch.history;

import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Draw;
import gossipkit.tests.sketch.model.Step;
import java.util.List;
import net.jqwik.api.Arbitrary;

/** Histories of {@code estimate}. Most of them load the registers by {@code merge}. */
public final class EstimateHistories {

    /** How many histories a check of {@link #ordinary} or {@link #smallRange} should take. */
    public static final int TRIES = 16;

    /** How many {@link #highRanks} has. */
    public static final int HIGH = 7;

    private EstimateHistories() {}

    /** Estimates between all calls that change the registers, and some that do not. */
    public static Arbitrary<List<Step>> ordinary() {
        return Script.all("estimate", script -> {
            Draw draw = script.draw();
            Choices choices = script.choices();
            SketchSettings settings = script.begin(choices.settings());
            int precision = settings.precision();
            if (script.number() % 2 == 1) {
                script.then(Step.mergeLoad(settings, choices.anyLong(), choices.anyMagnitude(1, 50)));
            }
            script.fillTo(20, () -> {
                script.then(
                        switch (draw.below(8)) {
                            case 0 -> Step.add(choices.plain());
                            case 1 -> Step.add(choices.known());
                            case 2, 3 ->
                                Step.add(choices.ranked(
                                        precision, draw.below(1 << precision), draw.of(2, 5, 8, 32, 40)));
                            case 4 -> Step.merge(settings, choices.some(draw.between(0, 5), choices::plain));
                            case 5 ->
                                Step.merge(MergeHistories.misfit(draw, settings), choices.some(5, choices::plain));
                            default ->
                                Step.mergeLoad(
                                        settings,
                                        choices.anyLong(),
                                        choices.anyMagnitude(
                                                0.05, script.steps().size()));
                        });
                script.then(draw.steps(draw.of(0, 1, 1, 1, 2), Step::estimate).toArray(Step[]::new));
            });
        });
    }

    /** For each precision: an empty sketch, a small count, and a count so large that every digit of alpha matters. */
    public static Arbitrary<List<Step>> everyPrecision() {
        return Script.all("alphas", script -> {
            Choices choices = script.choices();
            int precision = 4 + script.number() % RegisterHistories.PRECISIONS;
            SketchSettings settings = script.begin(Step.SMALL.withPrecision(precision));
            script.then(Step.estimate());
            for (double load : List.of(choices.anyMagnitude(0.1, 2), Math.scalb(1.0, 26 - precision))) {
                script.then(Step.mergeLoad(settings, choices.anyLong(), load), Step.estimate());
            }
        });
    }

    /** Both sides of 2.5 r, with no, one or many registers that hold 0; then the range in which others correct a bias. */
    public static Arbitrary<List<Step>> smallRange() {
        return Script.all("small range", script -> {
            int precision = 4 + script.number() / 4 % 4 * 2;
            SketchSettings settings = script.begin(Step.SMALL.withPrecision(precision));
            int zeros = List.of(1, 0, 2, (1 << precision) / 8).get(script.number() % 4);
            if (zeros == 0) {
                script.then(Step.mergeEqual(settings, 1), Step.estimate());
            }
            script.then(
                    Step.mergeBorder(settings, zeros, false),
                    Step.estimate(),
                    Step.mergeBorder(settings, zeros, true),
                    Step.estimate(),
                    Step.mergeLoad(
                            settings,
                            script.choices().anyLong(),
                            script.choices().anyMagnitude(0.3, 3)),
                    Step.estimate());
        });
    }

    /** Ranks up to the highest, reached in small steps or in leaps. */
    public static Arbitrary<List<Step>> highRanks() {
        return Script.all("high ranks", script -> {
            int precision = List.of(4, 7, 10).get(script.number() % 3);
            SketchSettings settings = script.begin(Step.SMALL.withPrecision(precision));
            if (script.number() < 3) {
                climb(script, settings);
            } else {
                leap(script, settings);
            }
        });
    }

    /** From low ranks straight to high ones: a sum that is updated, and not computed anew, loses its digits. */
    private static void leap(Script script, SketchSettings settings) {
        Choices choices = script.choices();
        int precision = settings.precision();
        script.then(Step.add(choices.plain()), Step.estimate());
        if (script.number() == 3) {
            for (int register : script.draw().shuffled(1 << precision)) {
                script.then(Step.add(
                        choices.ranked(precision, register, script.draw().between(53, 58))));
            }
        } else {
            script.then(Step.mergeLoad(settings, choices.anyLong(), Math.scalb(1.0, 58 - precision)));
        }
        script.then(Step.estimate());
    }

    /** Estimates beyond every int, every exact double and every long. */
    private static void climb(Script script, SketchSettings settings) {
        int precision = settings.precision();
        for (int magnitude : List.of(20, 29, 31, 32, 33, 36, 44, 54, 62, 63, 64, 65)) {
            int rank = magnitude - precision;
            script.then(Step.mergeEqual(settings, rank), Step.estimate());
            if (rank % 2 == 0 && magnitude > 33) {
                script.then(
                        Step.mergeLoad(settings, script.choices().anyLong(), Math.scalb(0.3, rank)), Step.estimate());
            }
        }
    }
}
