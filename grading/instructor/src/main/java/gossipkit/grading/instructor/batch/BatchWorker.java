package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.HiddenRegrade;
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

    /**
     * A request with the number of its seed, which the key of a hidden seed lacks.
     *
     * @param earlier a reusable grade with other hidden checks
     */
    record SeededRequest(GradeRequest request, Seed seed, Optional<TimedReport> earlier) {}

    /** The answer to a request for a grade of code. */
    record Graded(GradeReport report, Optional<TimedReport.Reuse> reuse) {}

    /** Grades what comes in, until the process ends. */
    public void serve(WorkerPipe pipe) throws InterruptedException, IOException {
        pipe.serve(SeededRequest.class, this::answer);
    }

    private Record answer(SeededRequest next) {
        GradeRequest request = next.request();
        return request.mutants().isPresent()
                ? tests.apply(request, next.seed())
                : grade(request, next.seed().value(), next.earlier());
    }

    private Graded grade(GradeRequest request, long seed, Optional<TimedReport> earlier) {
        Lab lab = request.labToGrade();
        Grader grader = graders.apply(lab);
        SubjectSources sources = new SubjectSources(NAME, lab, request.files());
        try {
            return earlier.isPresent()
                    ? update(grader, sources, seed, earlier.get())
                    : gradeInFull(grader, sources, seed);
        } catch (Ungradable why) {
            return new Graded(grader.ungradable(why, isolation, seed, Optional.empty()), Optional.empty());
        } catch (GraderFault fault) {
            Ungradable why = new Ungradable(Verdict.GRADER_ERROR, NAME, fault.getMessage());
            return new Graded(grader.ungradable(why, isolation, seed, Optional.empty()), Optional.empty());
        }
    }

    private Graded update(Grader grader, SubjectSources sources, long seed, TimedReport earlier) throws Ungradable {
        double share = earlier.reuse().orElseThrow().shareUsed();
        Optional<GradeReport> updated =
                new HiddenRegrade(grader, earlier.report(), share).update(loader, sources, seed);
        return updated.isPresent() ? new Graded(updated.get(), earlier.reuse()) : gradeInFull(grader, sources, seed);
    }

    private Graded gradeInFull(Grader grader, SubjectSources sources, long seed) throws Ungradable {
        LoadedSubject subject = loader.load(sources);
        GradeReport report;
        try (subject) {
            report = grader.grade(subject, seed, Optional.empty());
        }
        double share = subject.budget().shareUsed();
        if (!HiddenRegrade.isReusable(grader.catalogue(), report, share)) {
            return new Graded(report, Optional.empty());
        }
        String visibleSuite = Fingerprint.ofSuite(grader.lab().id(), false);
        return new Graded(report, Optional.of(new TimedReport.Reuse(visibleSuite, share)));
    }
}
