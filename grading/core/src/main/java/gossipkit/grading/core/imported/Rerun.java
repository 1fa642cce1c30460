package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import java.util.function.Function;

/** Lets the rule of an earlier release give a failed test another run. */
public interface Rerun {

    /** The answer that counts. The function runs one test. */
    CheckAnswer answer(Lab lab, LinkedSubject subject, Function<LinkedSubject, CheckAnswer> run);

    static Rerun of(Lab lab) {
        return lab.choose(Rerun.class, (any, subject, run) -> run.apply(subject));
    }
}
