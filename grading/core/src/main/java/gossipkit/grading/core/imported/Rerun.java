package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import java.util.function.Function;

/** An extension point for labs that an earlier release imported: it may give a failed test a second run. */
public interface Rerun {

    /** Returns the answer that is graded. {@code run} runs the test once. */
    CheckAnswer answer(Lab lab, LinkedSubject subject, Function<LinkedSubject, CheckAnswer> run);

    static Rerun of(Lab lab) {
        return lab.choose(Rerun.class, (any, subject, run) -> run.apply(subject));
    }
}
