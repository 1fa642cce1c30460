package gossipkit.grading.cli;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.PublicMutants;
import gossipkit.grading.core.owntests.TestBench;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.platform.MarkCoverage;
import java.util.Map;

/** Grades a learner's tests for {@code grade} and {@code watch}. It compiles the mutants only once. */
final class TestsOnlyGrader {

    private final KitFolder kit;
    private final Subject subject;
    private final Lab lab;
    private TestBench bench;

    TestsOnlyGrader(KitFolder kit, Subject subject) {
        this.kit = kit;
        this.subject = subject;
        this.lab = subject.lab();
    }

    /** Whether the subject is a learner's work in a tests-only lab, and this kit has the mutants that grade it. */
    static boolean grades(Subject subject) {
        return PublicMutants.of(subject.lab()).isPresent()
                && (subject instanceof Subject.Starter || !subject.isOfKit());
    }

    /** In a handout, tests count wherever they are, as in a batch of clones. */
    String searchedPath() {
        return subject.isOfKit() ? kit.root().toString() : subject.argument();
    }

    /** Grades the tests as they are now, and keeps the score of the learner's own for {@code kit labs}. */
    TestsOnlyGrade grade(long seed, IsolatedTests sandbox, Terminal terminal) {
        try (ProgressLine progress = terminal.progress("tests")) {
            TestsOnlyGrade grade = TestsOnlyGrade.of(kit, lab, searchedPath(), seed, sandbox, progress, this::bench);
            if (subject.isOfKit() && grade.report().verdict() == Verdict.GRADED) {
                LastScores.of(kit).add(lab, grade.score());
            }
            return grade;
        }
    }

    Map<String, String> filesOf(TestsOnlyGrade grade) {
        return grade.files(new MarkCoverage(lab.terms(), true, false).omissions());
    }

    private TestBench bench() {
        if (bench == null) {
            bench = LocalTestRun.publicMutants(lab).bench(lab);
        }
        return bench;
    }
}
