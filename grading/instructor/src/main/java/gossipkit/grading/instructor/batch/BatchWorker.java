package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.WorkerPipe;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A process of {@link LocalGraders}: it grades one submission after another. */
public final class BatchWorker {

    /** Names no submission: what is identical is graded once, and gets its names afterwards. */
    static final String NAME = "submission";

    private final SubjectLoader loader;
    private final Isolation isolation;
    private final Function<Lab, Grader> graders;
    private final BiFunction<GradeRequest, Seed, TestsGrade> tests;

    /**
     * @param loader loads submissions
     * @param isolation where they run
     * @param graders grades them, by the lab
     * @param tests grades learners' own tests
     */
    public BatchWorker(
            SubjectLoader loader,
            Isolation isolation,
            Function<Lab, Grader> graders,
            BiFunction<GradeRequest, Seed, TestsGrade> tests) {
        this.loader = loader;
        this.isolation = isolation;
        this.graders = graders;
        this.tests = tests;
    }

    /** A request with the number of its seed, which the key of a hidden seed lacks. */
    record SeededRequest(GradeRequest request, Seed seed) {}

    /** Grades what comes in, until the process ends. */
    public void serve(WorkerPipe pipe) throws InterruptedException, IOException {
        pipe.serve(SeededRequest.class, next -> answer(next.request(), next.seed()));
    }

    private Record answer(GradeRequest request, Seed seed) {
        return request.mutants().isPresent() ? tests.apply(request, seed) : grade(request, seed.value());
    }

    private GradeReport grade(GradeRequest request, long seed) {
        Lab lab = request.labToGrade();
        Grader grader = graders.apply(lab);
        try (LoadedSubject subject = loader.load(new SubjectSources(NAME, lab, request.files()))) {
            return grader.grade(subject, seed, Optional.empty());
        } catch (Ungradable why) {
            return grader.ungradable(why, isolation, seed, Optional.empty());
        } catch (GraderFault fault) {
            Ungradable why = new Ungradable(Verdict.GRADER_ERROR, NAME, fault.getMessage());
            return grader.ungradable(why, isolation, seed, Optional.empty());
        }
    }
}
