package gossipkit.tests.repair.harness;

import gossipkit.tests.Tame;
import gossipkit.tests.repair.harness.Step.Action;
import gossipkit.tests.repair.harness.Step.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** What the minimiser may put in the place of a step: fewer entries, a smaller tree, and tamer keys and values. */
record TamerSteps(Step step) {

    private static final Set<Action> COUNTING = Set.of(Action.PUT_MANY, Action.ASK_MANY, Action.DEPTH, Action.BRANCHES);
    private static final Set<Action> WRITING = Set.of(Action.PUT, Action.GIVE);
    private static final List<String> REPLICAS = List.of("a", "b", "c");

    /** Such a key is needed, if at all, for the bucket in which it lies. */
    private static final Pattern ORDINARY = Pattern.compile("[a-z]{3}\\d*|k\\d+");

    List<Step> simpler() {
        List<Step> steps = new ArrayList<>();
        int least = COUNTING.contains(step.action()) || WRITING.contains(step.action()) ? 1 : 0;
        Tame.fewer(step.number(), least).forEach(number -> steps.add(with(step, step.key(), number, step.content())));
        for (Content content : List.of(Content.ONE, Content.TWO)) {
            if (content.compareTo(step.content()) < 0) {
                steps.add(with(step, step.key(), step.number(), content));
            }
        }
        return steps;
    }

    List<Step> parts() {
        return step.action() != Action.PUT_MANY
                ? List.of()
                : step.manyEntries().keySet().stream()
                        .map(key -> new Step(Action.PUT, step.replica(), step.peer(), key, 1, step.content()))
                        .toList();
    }

    List<UnaryOperator<Step>> tamings() {
        List<UnaryOperator<Step>> tamings = new ArrayList<>();
        if (!COUNTING.contains(step.action()) && !Step.KEYS.contains(step.key())) {
            Step.KEYS.forEach(key ->
                    tamings.add(other -> other.key().equals(step.key()) && !COUNTING.contains(other.action())
                            ? with(other, key, other.number(), other.content())
                            : other));
        }
        if (WRITING.contains(step.action()) && step.number() > 1) {
            // Equal versions stay equal.
            Tame.fewer(step.number(), 1)
                    .forEach(number ->
                            tamings.add(other -> WRITING.contains(other.action()) && other.number() == step.number()
                                    ? with(other, other.key(), number, other.content())
                                    : other));
        }
        if (step.content().compareTo(Content.TWO) > 0) {
            tamings.add(other ->
                    other.content() == step.content() ? with(other, other.key(), other.number(), Content.ONE) : other);
        }
        oddReplica()
                .ifPresent(odd -> REPLICAS.forEach(tame -> tamings.add(other -> new Step(
                        other.action(),
                        other.replica().equals(odd) ? tame : other.replica(),
                        other.peer().equals(odd) ? tame : other.peer(),
                        other.key(),
                        other.number(),
                        other.content()))));
        return tamings;
    }

    private Optional<String> oddReplica() {
        return List.of(step.replica(), step.peer()).stream()
                .filter(name -> !REPLICAS.contains(name))
                .findFirst();
    }

    private static Step with(Step step, String key, int number, Content content) {
        return new Step(step.action(), step.replica(), step.peer(), key, number, content);
    }

    Optional<String> awkward() {
        List<String> parts = new ArrayList<>();
        if (COUNTING.contains(step.action())) {
            String count = switch (step.action()) {
                case DEPTH -> "depth " + step.number();
                case BRANCHES -> "maxBranches " + step.number();
                default -> step.number() + " keys";
            };
            return Optional.of(count).filter(any -> step.number() > Step.NUMBER_MAX);
        }
        if (!ORDINARY.matcher(step.key()).matches()) {
            parts.add("the key " + Words.key(step.key()));
        }
        if (WRITING.contains(step.action()) && step.number() > Step.NUMBER_MAX) {
            parts.add("the version " + step.entry().version());
        }
        if (WRITING.contains(step.action()) && step.content().compareTo(Content.DELETED) > 0) {
            parts.add("the value " + Words.of(step.entry().value().orElseThrow()));
        }
        oddReplica().ifPresent(name -> parts.add("a replica at the address " + name));
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }
}
