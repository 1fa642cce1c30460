package gossipkit.tests.swim;

import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.RuleBroken;
import java.util.Optional;

/**
 * What the model finds in a short run of one member. A cluster shows only the outcome of a mistake, so its failure
 * names this as well.
 */
record PossibleCause(Optional<RuleBroken> finding) {

    /** A crash is no finding: other checks report it. */
    static PossibleCause in(Runnable scene) {
        try {
            scene.run();
            return new PossibleCause(Optional.empty());
        } catch (RuleBroken broken) {
            return new PossibleCause(Optional.of(broken));
        } catch (ProtocolCrash crash) {
            return new PossibleCause(Optional.empty());
        }
    }

    /** That failure of a cluster, with this in another line. */
    RuleBroken addedTo(RuleBroken outcome) {
        String cause = finding.map(broken -> "\nA possible cause: in a separate test, node1 broke rule " + broken.rule()
                        + ": expected " + broken.expected() + "; found " + broken.found())
                .orElse("");
        RuleBroken both = new RuleBroken(
                outcome.clause(),
                outcome.expected(),
                outcome.found() + cause,
                outcome.about().orElse(null));
        return outcome.isSymptom() ? both.asSymptom() : both;
    }
}
