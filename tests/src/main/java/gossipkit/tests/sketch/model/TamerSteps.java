package gossipkit.tests.sketch.model;

import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Tame;
import gossipkit.tests.sketch.model.Step.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What the minimiser may put in the place of a step: the items and the settings of the instructions, and less of all. */
record TamerSteps(Step step) {

    private static final List<Item> ITEMS = Item.named("cake", "soup", "tea");
    private static final double RATE = 0.01;

    /** A number of items up to this needs no remark. */
    private static final int USUAL_MAX = 100;

    List<Step> simpler() {
        List<Step> steps = new ArrayList<>();
        if (step.task() == Task.MERGE && step.action() != Action.MERGE_ITEMS) {
            steps.add(Step.merge(step.settings(), ITEMS.subList(0, 1)));
        }
        fewer(step.asked()).forEach(asked -> steps.add(withItems(step, step.items(), asked)));
        if (step.task() != Task.FILTER) {
            fewer(step.items()).forEach(items -> steps.add(withItems(step, items, step.asked())));
        }
        if (hasCount()) {
            Tame.below(step.number(), 1).forEach(number -> steps.add(withNumbers(number, step.rate())));
        }
        if (hasRate() && step.rate() != RATE) {
            steps.add(withNumbers(step.number(), RATE));
        }
        return steps;
    }

    private boolean hasCount() {
        return step.task() == Task.SIZE || step.task() == Task.DIGEST;
    }

    private boolean hasRate() {
        return step.action() == Action.SIZE || step.action() == Action.DIGEST;
    }

    private static List<List<Item>> fewer(List<Item> items) {
        List<List<Item>> lists = new ArrayList<>();
        for (int size : Tame.fewer(items.size(), 0)) {
            lists.add(List.copyOf(items.subList(0, size)));
            lists.add(List.copyOf(items.subList(items.size() - size, items.size())));
        }
        return lists;
    }

    List<UnaryOperator<Step>> tamings() {
        List<UnaryOperator<Step>> tamings = new ArrayList<>();
        SketchSettings odd = step.settings();
        Stream.of(
                        odd.withSalt(Step.SMALL.salt()),
                        odd.withShape(Step.SMALL.shape()),
                        odd.withPrecision(Step.SMALL.precision()))
                .filter(tame -> !tame.equals(odd))
                .forEach(
                        tame -> tamings.add(other -> other.settings().equals(odd) ? withSettings(other, tame) : other));
        oddItems()
                .limit(ITEMS.size())
                .forEach(item -> ITEMS.forEach(tame -> tamings.add(other ->
                        withItems(other, replaced(other.items(), item, tame), replaced(other.asked(), item, tame)))));
        return tamings;
    }

    private Stream<Item> oddItems() {
        return Stream.concat(step.items().stream(), step.asked().stream()).filter(item -> !ITEMS.contains(item));
    }

    private static List<Item> replaced(List<Item> items, Item odd, Item tame) {
        return items.stream()
                .map(item -> item.bytes().equals(odd.bytes()) ? tame : item)
                .toList();
    }

    /** At most an eighth of the registers next to the border may hold 0. */
    private static Step withSettings(Step step, SketchSettings settings) {
        boolean border = step.action() == Action.MERGE_BELOW_BORDER || step.action() == Action.MERGE_ABOVE_BORDER;
        long number = border ? Math.min(step.number(), (1 << settings.precision()) / 8) : step.number();
        return new Step(step.action(), settings, step.items(), step.asked(), number, step.rate());
    }

    private static Step withItems(Step step, List<Item> items, List<Item> asked) {
        return new Step(step.action(), step.settings(), items, asked, step.number(), step.rate());
    }

    private Step withNumbers(long number, double rate) {
        return new Step(step.action(), step.settings(), step.items(), step.asked(), number, rate);
    }

    Optional<String> awkward() {
        List<String> parts = new ArrayList<>();
        SketchSettings settings = step.settings();
        if (step.action() == Action.BEGIN) {
            if (!settings.shape().equals(Step.SMALL.shape())) {
                parts.add("a filter of " + settings.shape());
            }
            if (settings.salt() != Step.SMALL.salt()) {
                parts.add("the salt " + settings.salt());
            }
            if (settings.precision() != Step.SMALL.precision()) {
                parts.add("precision " + settings.precision());
            }
        }
        oddItems().flatMap(item -> item.chosen().stream()).findFirst().ifPresent(hash -> parts.add("the hash " + hash));
        oddItems()
                .filter(item -> !Texts.isWord(item.bytes()))
                .findFirst()
                .ifPresent(item -> parts.add("the item " + Texts.item(item.bytes())));
        if (hasCount() && step.number() > USUAL_MAX) {
            parts.add(step.number() + " items");
        }
        if (hasRate() && step.rate() != RATE) {
            parts.add("the rate " + step.rate());
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }
}
