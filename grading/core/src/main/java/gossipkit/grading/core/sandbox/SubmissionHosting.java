package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.compiler.OwnTestsCompiler;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.jar.JarOutputStream;

/** Runs the submissions of a lab in sandboxed processes. */
public interface SubmissionHosting extends AutoCloseable {

    /** What a kind of lab needs of the sandbox. The defaults are those of a built-in lab. */
    interface Kind {

        static Kind of(Lab lab) {
            return lab.choose(Kind.class, new Kind() {});
        }

        /** The hosting for this lab: {@code shared}, which all built-in labs use, or one of its own. */
        default SubmissionHosting open(Lab lab, SubmissionHosting shared) {
            return shared;
        }

        /** Adds what learners' own tests need from the lab to the jar or folder of the process that runs them. */
        default void addForOwnTests(Lab lab, JarOutputStream jar, Path folder) throws IOException {
            HostJar.add(jar, OwnTestsCompiler.classUnderTest(lab), StandInClass.of(lab));
        }
    }

    /** Starts a process in advance, so that {@link #start} need not wait. */
    void prepare();

    Instances start(CompiledSubject compiled, Part part, Budget budget);

    /**
     * Whether correct code can pass on this machine. That is in doubt only if the checks run in the sandbox too.
     *
     * @param manyGrades whether enough grades follow to justify preparations that speed them up
     */
    default boolean canPassHere(Supplier<CompiledSubject> reference, boolean manyGrades) {
        return true;
    }

    @Override
    void close();
}
