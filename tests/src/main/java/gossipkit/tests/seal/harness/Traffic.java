package gossipkit.tests.seal.harness;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Messages that come to alice's gate, until a verdict is wrong. */
public final class Traffic {

    /** The first messages have about that number: there is room below. */
    public static final long FIRST = 100;

    private final long lowest;
    private final Scene scene;
    private final Map<String, Long> highest = new HashMap<>();
    private final Map<String, Sealed> sealed = new HashMap<>();

    /** Which wrong verdicts a check is about. */
    public enum Concern {
        /** All. */
        ANY,
        /** A true message is refused. */
        TRUTH,
        /** Something was checked without a token, or refused for want of one. */
        TOKENS;

        private boolean includes(Mistake mistake) {
            return switch (this) {
                case ANY -> true;
                case TRUTH -> mistake.refusesTrueMessage();
                case TOKENS -> mistake.task() == gossipkit.tests.seal.harness.Concern.TOKENS.task();
            };
        }
    }

    private record Mistake(RuleBroken broken, boolean refusesTrueMessage) {

        int task() {
            return gossipkit.tests.seal.harness.Concern.ofRule(broken.rule()).task();
        }
    }

    private Traffic(SealConfig config, long lowest) {
        this.lowest = lowest;
        this.scene = Scene.begin(config);
    }

    /**
     * Plays it.
     *
     * @param referee knows which rules count. Any other wrong verdict ends the run: it is for the checks of another task
     * @param lowest no message has a lower number. With {@link #FIRST}, and as long as no number is skipped, whatever is
     *     not the next message of its origin is a repetition
     */
    public static void demand(Referee referee, SealConfig config, long lowest, List<Delivery> deliveries) {
        new Traffic(config, lowest).firstMistake(deliveries).ifPresent(mistake -> {
            referee.note(mistake.task(), mistake.broken());
            Scene.demandBasics();
        });
    }

    /** The same for a check that blames its own rule, if the first wrong verdict is of that concern. */
    public static void demand(String rule, Concern concern, SealConfig config, long lowest, List<Delivery> deliveries) {
        new Traffic(config, lowest)
                .firstMistake(deliveries)
                .filter(concern::includes)
                .map(Mistake::broken)
                .ifPresent(wrong -> {
                    throw new RuleBroken(rule, wrong.expected(), wrong.found());
                });
    }

    private Optional<Mistake> firstMistake(List<Delivery> deliveries) {
        ObservedGate gate = scene.gate(Scene.ALICE);
        for (Delivery delivery : deliveries) {
            scene.pass(delivery.waitMillis());
            Sealed genuine = sealed(delivery);
            Sealed message = delivery.forged() ? Scene.forged(genuine, "node3 leaves") : genuine;
            Optional<RuleBroken> wrong = gate.judge(delivery.from(), message);
            if (wrong.isPresent()) {
                return Optional.of(new Mistake(wrong.get(), gate.isDue(delivery.from(), message)));
            }
        }
        return Optional.empty();
    }

    /** A repetition is the same message, and not another one with its number. */
    private Sealed sealed(Delivery delivery) {
        String origin = delivery.origin();
        long before = highest.getOrDefault(origin, FIRST - 1);
        long number = Math.max(lowest, before + delivery.ahead());
        highest.put(origin, Math.max(before, number));
        return sealed.computeIfAbsent(origin + number, name -> scene.message(origin, number, "node3 is up"));
    }
}
