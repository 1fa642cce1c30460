package gossipkit.grading.core.owntests;

import gossipkit.grading.core.submission.SubjectSources;
import java.util.List;

/**
 * What tests are run on.
 *
 * @param reference its text is the secret from which the implementations' random choices follow
 * @param right every test must pass on each of them; the calls on the first are replayed on all others
 * @param original the right one that the wrong ones were made from
 * @param wrong the mutants
 */
public record TestBench(
        SubjectSources reference, List<Implementation> right, Implementation original, List<Implementation> wrong) {

    /** Copies the lists. */
    public TestBench {
        right = List.copyOf(right);
        wrong = List.copyOf(wrong);
    }
}
