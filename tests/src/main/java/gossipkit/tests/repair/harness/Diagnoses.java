package gossipkit.tests.repair.harness;

import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The messages that have arrived in a run. If a scene ends badly, they tell which answer was to blame. */
final class Diagnoses {

    private record Arrived(Letter letter, Consumer<Referee> judge) {}

    private final List<Arrived> all = new ArrayList<>();

    /** @param judge tells a referee what is wrong with the answer to that letter */
    void add(Letter letter, Consumer<Referee> judge) {
        all.add(new Arrived(letter, judge));
    }

    /** The first answer that broke a rule. It need not be the last one of the run, so the finding says which it is. */
    Optional<RuleBroken> first() {
        for (Arrived arrived : all) {
            try {
                arrived.judge().accept(Referee.ofRules("S2", "S3", "S4", "S5", "S6", "S7"));
            } catch (RuleBroken broken) {
                Letter letter = arrived.letter();
                String when = "after " + letter.to() + " got " + Words.of(letter.message()) + ": ";
                return Optional.of(new RuleBroken(broken.clause(), when + broken.expected(), broken.found()));
            }
        }
        return Optional.empty();
    }
}
