package gossipkit.tests;

import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.sim.ProtocolCrash;
import java.util.List;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** Looks for the symptom of a classic mistake in several situations, of which some may need a later task. */
@API(status = INTERNAL)
public final class SymptomSearch {

    private SymptomSearch() {}

    /**
     * Runs the check, which throws {@link RuleBroken} if it sees the symptom, in each situation. A crash of the
     * submission ends the search and fails nothing, since it may be the TODO of a later task, whose own checks report
     * it. So list the situations in the order of their tasks.
     */
    public static <S> void inEach(List<S> situations, Consumer<S> check) {
        for (S situation : situations) {
            try {
                check.accept(situation);
            } catch (ProtocolCrash noSymptom) {
                return;
            }
        }
    }
}
