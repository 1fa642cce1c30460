package gossipkit.grading.core.owntests;

import gossipkit.grading.core.submission.SubjectSources;
import java.util.List;

/**
 * The correct implementations and the mutants on which a learner's tests run.
 *
 * @param reference the sources, from which the secret seeds of the implementations are derived
 * @param right the correct implementations; a test's calls on the first are replayed on all others
 * @param original the correct implementation that the mutants were made from
 * @param wrong the mutants
 */
public record TestBench(
        SubjectSources reference, List<Implementation> right, Implementation original, List<Implementation> wrong) {

    public TestBench {
        right = List.copyOf(right);
        wrong = List.copyOf(wrong);
    }
}
