package gossipkit.tests.swim;

import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.Optional;

/**
 * A rule that the SWIM model saw broken in a short run of one member. A failed cluster check adds it to its message as
 * a hint, because a cluster shows only the effect of a bug.
 */
record PossibleCause(Optional<RuleBroken> finding) {

    /** Runs the scene, and keeps the rule that it breaks. A crash is ignored, since other checks report it. */
    static PossibleCause in(Runnable scene) {
        try {
            if (Subject.knowsDetailedRules()) {
                scene.run();
            }
            return new PossibleCause(Optional.empty());
        } catch (RuleBroken broken) {
            return new PossibleCause(Optional.of(broken));
        } catch (ProtocolCrash crash) {
            return new PossibleCause(Optional.empty());
        }
    }

    /** Returns the cluster's failure, with the possible cause on an extra line. */
    RuleBroken addedTo(RuleBroken outcome) {
        String cause = finding.map(broken -> "\nA possible cause: in a separate test, node1 broke rule " + broken.rule()
                        + ": expected " + broken.expected() + "; found " + broken.found())
                .orElse("");
        RuleBroken both = new RuleBroken(
                        outcome.clause(),
                        outcome.expected(),
                        outcome.found() + cause,
                        outcome.about().orElse(null))
                .inPlaceOf(outcome);
        return outcome.isSymptom() ? both.asSymptom() : both;
    }
}
