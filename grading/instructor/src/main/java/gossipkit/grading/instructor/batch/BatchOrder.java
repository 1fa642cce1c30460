package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.LearnersView;
import java.nio.file.Path;

/**
 * What is to be done.
 *
 * @param lab what the submissions are answers to
 * @param folder where the submissions lie
 * @param results where the results go
 * @param seed what all randomness comes from
 * @param isolation where submissions run, as on the command line: {@code process} or {@code none}
 * @param hintSteps how many hints the reports show
 * @param hiddenChecks whether the reports tell of hidden checks what they tell of others
 * @param anonymous whether the class report has numbers in place of names
 */
public record BatchOrder(
        Lab lab,
        Path folder,
        RecordedFolder results,
        Seed seed,
        String isolation,
        int hintSteps,
        boolean hiddenChecks,
        boolean anonymous) {

    static final String KEPT = "kept";
    static final String PRIVATE = "private";

    public Path out() {
        return results.path();
    }

    /** The folder for what later calls need not find out again, but for grades with a hidden seed. */
    public Path kept() {
        return out().resolve(KEPT);
    }

    /** The folder for what leads to a hidden seed, made so that only its owner can open it. */
    RecordedFolder privateResults() {
        OutputFolder.closed(new OutputFolder(out()).path().resolve(PRIVATE));
        return results.folder(PRIVATE);
    }

    /** What the readers of the reports may see. */
    LearnersView view() {
        return new LearnersView(hiddenChecks, !seed.hidden());
    }
}
