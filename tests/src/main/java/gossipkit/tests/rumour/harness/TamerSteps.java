package gossipkit.tests.rumour.harness;

import gossipkit.rumour.Rumour;
import gossipkit.tests.Contrast;
import gossipkit.tests.Tame;
import gossipkit.tests.rumour.harness.Step.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** What the minimiser may put in the place of a step: fewer rumours, peers and calls, and tamer ones. */
record TamerSteps(Step step) {

    private static final Map<Kind, Kind> PLAIN = Map.of(
            Kind.PUSH_SOME, Kind.PUSH, Kind.KNOWN_SOME, Kind.KNOWN, Kind.PULL_SOME, Kind.PULL, Kind.KNOWNS, Kind.KNOWN);

    /** In the order of {@link Kind#SETTING}. */
    private static final List<String> SETTINGS = List.of("fanout", "coolAfter", "pullEvery", "maxRumours");

    /** A count up to this needs no remark. */
    private static final int USUAL_MAX = 10;

    List<Step> simpler() {
        Kind kind = step.kind();
        int peer = step.peer();
        int first = step.first();
        int last = step.last();
        List<Step> steps = new ArrayList<>();
        switch (kind) {
            case SETTING -> Tame.fewer(first, 1).forEach(value -> steps.add(new Step(kind, peer, value, 0)));
            case TICKS, KNOWNS -> Tame.fewer(last, 1).forEach(times -> steps.add(new Step(kind, peer, first, times)));
            case PUSH, KNOWN, PULL ->
                Tame.fewer(last, first).forEach(end -> {
                    steps.add(new Step(kind, peer, first, end));
                    steps.add(new Step(kind, peer, last - (end - first), last));
                });
            case TICK_SOME, PUSH_SOME, KNOWN_SOME, PULL_SOME -> {
                if (kind == Kind.TICK_SOME) {
                    IntStream.range(0, Math.max(1, Integer.bitCount(last)))
                            .forEach(end -> steps.add(new Step(Kind.TICK, end, 0, 0)));
                }
                step.selected()
                        .forEach(number -> steps.add(new Step(kind, peer, first, last & ~(1 << number - first))));
            }
            default -> {
                // It is about one thing at most.
            }
        }
        if (kind != Kind.SETTING) {
            Tame.fewer(peer, 0).forEach(other -> steps.add(new Step(kind, other, first, last)));
        }
        return steps;
    }

    /** Tame rumours take the place of one rumour, or of it and its neighbours. */
    List<UnaryOperator<Step>> tamings() {
        List<UnaryOperator<Step>> tamings = new ArrayList<>();
        for (int odd : step.rumourNumbers().stream().sorted().limit(Step.FEW).toList()) {
            for (int tame = 0; tame < Math.min(odd, Samples.TAME); tame++) {
                int shift = odd - tame;
                tamings.add(other -> renumbered(other, number -> number == odd ? number - shift : number));
                tamings.add(other -> renumbered(other, number -> number >= odd ? number - shift : number));
            }
        }
        return tamings;
    }

    /** The step with other rumours; unchanged if no step can name those rumours together. */
    private static Step renumbered(Step step, UnaryOperator<Integer> change) {
        List<Integer> numbers =
                step.rumourNumbers().stream().map(change).distinct().toList();
        if (numbers.equals(step.rumourNumbers())) {
            return step;
        }
        int first = Collections.min(numbers);
        int last = Collections.max(numbers);
        if (step.kind() == Kind.KNOWNS) {
            return new Step(step.kind(), step.peer(), first, step.last());
        } else if (last - first + 1 == numbers.size()) {
            return new Step(PLAIN.getOrDefault(step.kind(), step.kind()), step.peer(), first, last);
        } else if (PLAIN.containsKey(step.kind()) && last - first < Step.FEW) {
            int bits = numbers.stream().mapToInt(number -> 1 << number - first).sum();
            return new Step(step.kind(), step.peer(), first, bits);
        }
        return step;
    }

    Optional<String> awkward() {
        List<String> parts = new ArrayList<>();
        List<Integer> rumours = step.rumourNumbers();
        if (rumours.size() > USUAL_MAX) {
            parts.add(rumours.size() + " rumours in one message");
        } else {
            rumours.stream()
                    .filter(number -> number >= Samples.TAME)
                    .forEach(number -> parts.add(text(Samples.RUMOURS.get(number))));
        }
        Kind kind = step.kind();
        if (kind == Kind.SETTING && step.first() > USUAL_MAX) {
            parts.add(SETTINGS.get(step.peer()) + " " + step.first());
        } else if ((kind == Kind.TICKS || kind == Kind.KNOWNS) && step.last() > USUAL_MAX) {
            parts.add(step.last() + (kind == Kind.TICKS ? " ticks" : " Knowns"));
        }
        if (kind == Kind.TICK_SOME && step.last() != 0) {
            parts.add("the peers " + step.reachable());
        } else if (kind != Kind.SETTING && step.peer() >= Values.PEERS.size()) {
            boolean tick = kind == Kind.TICK || kind == Kind.TICKS;
            parts.add(tick ? step.reachable().size() + " peers" : "the address " + step.from());
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }

    private static String text(Rumour rumour) {
        return "the rumour " + Contrast.element(rumour.id()) + " (" + Values.expiry(rumour.expires(), Values.START)
                + ")";
    }
}
