package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.remote.host.Host;
import gossipkit.sim.Simulation;
import gossipkit.tests.Check;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The hash of what grades: the checks, the simulator, the modules {@code remote} and {@code core} with the
 * version. A grade by another suite is another grade. The writers of reports are no part of it.
 */
public final class SuiteHash {

    /** No part of what grades: the learner's own class, what the build notes about a jar, what outcomes are worth. */
    private static final Pattern LEFT_OUT = Pattern.compile("(gossipkit/exercise/|META-INF/|.*/lab\\.yaml$).*");

    private SuiteHash() {}

    /**
     * Of the kit that is running.
     *
     * @throws GraderFault if its classes cannot be read
     */
    public static String ofKit() {
        Sha256 hash = new Sha256();
        for (Class<?> module : List.of(Check.class, Simulation.class, Host.class, Grader.class)) {
            CodeSources.addTo(
                    hash, CodeSources.of(module), LEFT_OUT.asMatchPredicate().negate());
        }
        // By its sources: each machine compiles the course itself, maybe with another JDK.
        ActiveCourse.sourceHashes().forEach(hash::addPart);
        return hash.hex();
    }
}
