package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.process.StoppedException;
import java.util.List;

/** Those who grade what a batch has no grade of yet, wherever they are. */
@FunctionalInterface
public interface Graders {

    /**
     * Returns when each job has its answer.
     *
     * @param jobs each with another key
     * @param answers takes the results, from any thread
     * @throws StoppedException if this process is ending
     */
    void grade(List<Job> jobs, BatchPipeline answers);
}
