package gossipkit.tests.sketch.history;

import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import java.util.List;
import net.jqwik.api.Arbitrary;

/** Histories of {@code add}, for the registers. Their ranks go up to 64 - p: the one above has a check of its own. */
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
        return Script.all("registers", script -> {
            Draw draw = script.draw();
            Choices choices = script.choices();
            SketchSettings settings = script.begin(choices.settings());
            int precision = settings.precision();
            List<Integer> registers = draw.steps(3, () -> draw.below(1 << precision));
            choices.oddPair(script.number()).forEach(item -> script.then(Step.add(item)));
            script.fillTo(
                    14,
                    () -> script.then(
                            switch (draw.below(8)) {
                                case 0 -> Step.ask(choices.plain());
                                case 1 -> Step.add(choices.known());
                                case 2, 3 -> Step.add(choices.plain());
                                case 4 ->
                                    Step.add(choices.ranked(
                                            precision, draw.of(registers), awkwardRank(draw, precision)));
                                default -> Step.add(choices.ranked(precision, draw.of(registers), draw.between(1, 9)));
                            }));
        });
    }

    /** For each precision: the registers at both ends and in the middle, and low and high ranks. */
    public static Arbitrary<List<Step>> everyPrecision() {
        return Script.all("precisions", script -> {
            Choices choices = script.choices();
            int precision = 4 + script.number() % PRECISIONS;
            script.begin(choices.settings().withPrecision(precision));
            int count = 1 << precision;
            int highest = Long.SIZE - precision;
            script.then(
                    Step.add(choices.ranked(precision, 1, 1)),
                    Step.add(choices.ranked(precision, count / 2 - 1, highest - 1)),
                    Step.add(choices.ranked(precision, count / 2, highest)),
                    Step.add(choices.ranked(precision, count - 1, script.draw().of(1, highest))),
                    Step.add(choices.ranked(precision, 0, script.draw().of(2, highest))));
            script.fillTo(9, () -> script.then(Step.add(choices.plain())));
        });
    }

    /** Every rank in a register of its own, twice over; and a long life. */
    public static Arbitrary<List<Step>> everyRank() {
        return Script.all("ranks", script -> {
            int precision = script.number() == 0 ? 7 : 11;
            script.begin(new SketchSettings(new Shape(300, 2), script.choices().anySalt(), precision));
            if (script.number() == 0) {
                for (int register = 0; register < 1 << precision; register++) {
                    int rank = 1 + register % (Long.SIZE - precision);
                    script.then(Step.add(script.choices().ranked(precision, register, rank)));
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
