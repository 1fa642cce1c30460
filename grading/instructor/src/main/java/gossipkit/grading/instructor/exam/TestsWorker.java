package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.batch.GradeRequest;
import gossipkit.grading.instructor.batch.TestsGrade;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Grades learners' own tests in a worker of a batch. It compiles a lab's mutants once, for all its jobs. */
public final class TestsWorker {

    /** Identical submissions are graded once, and get their names afterwards. */
    private static final String PLACEHOLDER = "this submission";

    private final KitFolder kit;
    private final Supplier<IsolatedTests> startSandbox;
    private final Map<String, OwnTestsGrader> graders = new HashMap<>();
    private IsolatedTests isolated;

    /** @param startSandbox called at the first job; the sandbox then lives as long as this process */
    public TestsWorker(KitFolder kit, Supplier<IsolatedTests> startSandbox) {
        this.kit = kit;
        this.startSandbox = startSandbox;
    }

    public TestsGrade grade(GradeRequest request, Seed seed) {
        try {
            Lab lab = request.labToGrade();
            OwnTestsGrader grader = graders.computeIfAbsent(
                    lab + " " + lab.java() + request.dropped() + request.mutantIds(), _ -> graderOf(lab, request));
            if (!request.mutants().equals(Optional.of(grader.hash()))) {
                throw new GraderFault("a worker's kit has other mutants, variants or another reference of " + lab
                        + " than the batch: use the same kit and the same --course everywhere");
            }
            isolated = isolated == null ? startSandbox.get() : isolated;
            SubjectSources tests = new SubjectSources(PLACEHOLDER, lab, request.files());
            return grader.run(tests, seed.forOwnTests(), isolated, Progress.NONE);
        } catch (Ungradable why) {
            return TestsGrade.of(why, isolation());
        } catch (GraderFault | UsageError fault) {
            return TestsGrade.of(new Ungradable(Verdict.GRADER_ERROR, PLACEHOLDER, fault.getMessage()), isolation());
        }
    }

    /** A mutant that this kit lacks is left out, which changes the hash. */
    private OwnTestsGrader graderOf(Lab lab, GradeRequest request) {
        List<KnownMutant> chosen = KnownMutants.of(lab, new KnownMutants(kit).list()).stream()
                .filter(mutant -> request.mutantIds().contains(mutant.id()))
                .toList();
        return new OwnTestsGrader(kit, lab, chosen);
    }

    private Isolation isolation() {
        return isolated == null ? TestsReports.NOT_RUN : isolated.isolation();
    }
}
