package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.TestBench;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.owntests.TestRunner;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.batch.TestsGrade;
import gossipkit.grading.mutation.GradedMutants;
import gossipkit.grading.mutation.KillsTable;
import gossipkit.grading.report.owntests.MutantPoints;
import gossipkit.grading.report.owntests.OwnTestsReport;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Learners' own tests, graded by the known mutants: a test must pass on every right implementation, and earns points
 * for the mutants on which it fails. {@link gossipkit.grading.core.owntests} says what a test can know of them.
 */
public final class OwnTestsGrader {

    private final KitFolder kit;
    private final Lab lab;
    private final List<KnownMutant> known;
    private final MutantPoints points;
    private final Implementations implementations;
    private CompletableFuture<TestBench> bench;
    private String hash;

    /**
     * @param kit has a reference, variants and mutants
     * @throws UsageError if it has no mutants of that lab, unless the lab is a teacher's project
     */
    public OwnTestsGrader(KitFolder kit, Lab lab) {
        this(kit, lab, new GradedMutants(kit, lab).stream().toList());
    }

    /** Grades by these mutants alone. */
    OwnTestsGrader(KitFolder kit, Lab lab, List<KnownMutant> mutants) {
        this.kit = kit;
        this.lab = lab;
        this.points = new MutantPoints(KillsTable.read(kit.kills()).checks());
        this.known = mutants.stream().filter(points::counts).toList();
        this.implementations = new Implementations(kit, lab);
        GradedMutants.requireEnough(lab, known);
    }

    /**
     * Grades tests of its lab.
     *
     * @param seed rules what properties are tried with
     * @param progress told about each run that is done
     */
    public OwnTestsReport grade(SubjectSources sources, long seed, IsolatedTests isolated, Progress progress) {
        try {
            return report(sources.name(), seed, run(sources, seed, isolated, progress));
        } catch (Ungradable why) {
            return OwnTestsReport.notGraded(lab, why, seed, isolated.isolation());
        }
    }

    /**
     * Runs tests on the right implementations and on all mutants.
     *
     * @throws Ungradable if no test can run
     */
    TestsGrade run(SubjectSources sources, long seed, IsolatedTests isolated, Progress progress) throws Ungradable {
        if (bench == null) {
            // Meanwhile, other processes compile the tests and start JUnit.
            bench = CompletableFuture.supplyAsync(() -> implementations.benchOf(known));
        }
        TestResults results = TestRunner.run(sources, this::awaitBench, seed, isolated, progress);
        return new TestsGrade(Verdict.GRADED, Optional.empty(), isolated.isolation(), results);
    }

    private TestBench awaitBench() {
        try {
            return bench.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new GraderFault("no mutants: " + e, e);
        }
    }

    /** The mutants that earn points. */
    public List<KnownMutant> mutants() {
        return known;
    }

    /** Changes whenever something does that tests run on. */
    public String hash() {
        if (hash == null) {
            hash = implementations.hash(known);
        }
        return hash;
    }

    /**
     * Runs tests on the right implementations, and on one class with a known mistake.
     *
     * @throws Ungradable if no test can run
     */
    TestResults tryOn(SubjectSources sources, Bug bug, long seed, IsolatedTests isolated) throws Ungradable {
        SubjectSources mistaken = bug.asSubmission(lab);
        return TestRunner.run(
                sources,
                () -> implementations.bench(List.of(mistaken), Bug.original(kit, lab)),
                seed,
                isolated,
                Progress.NONE);
    }

    /** The report on a grade, by what mutants are worth now. */
    OwnTestsReport report(String name, long seed, TestsGrade grade) {
        TestResults results = grade.results();
        return new OwnTestsReport(
                KitVersion.text(),
                lab,
                OwnTestsReport.harmless(name),
                seed,
                grade.isolation(),
                grade.verdict(),
                grade.reason().map(Harmless::block),
                results,
                grade.verdict() == Verdict.GRADED ? points.scores(known, results) : List.of());
    }

    StarterCode starterCode() {
        return StarterCode.of(kit, lab);
    }
}
