package gossipkit.grading.endtoend.oracle;

import java.util.Optional;

/**
 * Uses a lab's class in a long random run, and judges only the outcome. {@link SecondOpinionTest} finds it by its name:
 * {@code SwimOracle} for the lab {@code swim}. It gets its objects from {@link gossipkit.tests.Subject#make}.
 */
interface OutcomeOracle {

    /**
     * Plays one run. Whatever it throws counts as harm too.
     *
     * @param laterTasks if false, the run needs only the tasks that a pass needs
     * @return what went wrong for a user of the class
     */
    Optional<String> findHarm(long seed, boolean laterTasks);
}
