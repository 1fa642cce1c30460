package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.process.StoppedException;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;

/** Those who grade what a batch has no grade of yet, wherever they are. */
@FunctionalInterface
public interface Graders {

    /** Where their results go, from any thread. */
    interface Answers {

        void graded(Job job, JobResult result);

        /** Nobody can grade that one. */
        void ungradable(Job job, Ungradable why);

        /** Something that the user should know, in a line. */
        void notice(String text);
    }

    /**
     * Returns when each job has its answer.
     *
     * @param jobs each with another key
     * @throws StoppedException if this process is ending
     */
    void grade(List<Job> jobs, Answers answers);
}
