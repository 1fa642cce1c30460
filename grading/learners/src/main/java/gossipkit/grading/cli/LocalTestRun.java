package gossipkit.grading.cli;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.Implementation;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.owntests.PublicMutants;
import gossipkit.grading.core.owntests.TestBench;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.owntests.TestRunner;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.LeftOutText;
import gossipkit.grading.report.text.Paint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A local run of a learner's tests on the learner's own code, as the instructor's kit would run them. It shows which
 * tests would not be graded. Mutants take part only in a lab where learners write only tests.
 */
record LocalTestRun(Lab lab, TestResults results) {

    static final long SEED = 1;

    private static final String WHY_TESTS_FAIL = """
              If such a test passes in your editor, it relies on something that the rules leave free, such as a random
              choice or the order of actions. See "When a test is wrong" in %s.
            """;

    /** @throws Ungradable if no test can run, or the learner's class cannot be used */
    static LocalTestRun run(Equipment equipment, Lab lab, long seed, Progress progress) throws Ungradable {
        SubjectSources tests =
                lab.isTestsOnly() ? OwnTests.inHandout(equipment.kit(), lab) : inOwnFolder(equipment.kit(), lab);
        TestBench bench = lab.isTestsOnly() ? publicMutants(lab).bench(lab) : benchOfOwnCode(equipment.subjects(), lab);
        try (IsolatedTests isolated = IsolatedTests.start()) {
            return new LocalTestRun(lab, TestRunner.run(tests, () -> bench, seed, isolated, progress));
        }
    }

    private static SubjectSources inOwnFolder(KitFolder kit, Lab lab) throws Ungradable {
        Path folder = kit.ownTests(lab);
        if (!Files.isDirectory(folder)) {
            String place = PathOrder.nameIn(kit.rootOf(lab), folder);
            throw new Ungradable(Verdict.NOT_FOUND, lab.id(), "no tests: put them into " + place);
        }
        return OwnTests.local(kit, lab);
    }

    /** @throws UsageError outside a handout */
    static PublicMutants publicMutants(Lab lab) {
        return PublicMutants.of(lab)
                .orElseThrow(() -> new UsageError("this command works only in a handout. Here, run "
                        + KitCommand.of("grade-tests", "PATH", "--lab", lab)));
    }

    private static TestBench benchOfOwnCode(Subjects subjects, Lab lab) throws Ungradable {
        try {
            SubjectSources own = subjects.starter(lab).sources().base().named("your class");
            CompiledSubject compiled = subjects.compile(own);
            // Loading reports a class that lacks the lab's constructor or interface.
            subjects.load(compiled).close();
            Implementation ownCode = new Implementation(compiled);
            return new TestBench(own, List.of(ownCode), ownCode, List.of());
        } catch (Ungradable why) {
            throw new Ungradable(why.verdict(), why.subject(), "your class cannot be used: " + why.reason());
        }
    }

    /** Runs the tests, and describes those that would earn no points; empty if there is no warning. */
    static String warnings(Equipment equipment, Lab lab, Progress progress, Paint paint) {
        try {
            return run(equipment, lab, SEED, progress).warnings(paint);
        } catch (Ungradable why) {
            return "  " + notGraded(why) + "\n";
        }
    }

    static String notGraded(Ungradable why) {
        return "no test can run:\n    " + Harmless.block(why.reason()).strip().replace("\n", "\n    ");
    }

    String warnings(Paint paint) {
        StringBuilder text = new StringBuilder();
        results.remarks().forEach(remark -> text.append("  " + remark + "\n"));
        if (!failed().isEmpty()) {
            text.append("  these tests do not pass on " + testedCode() + "\n");
            for (OwnTestResult test : failed()) {
                text.append("    " + paint.bad(test.name()) + "\n");
                test.faults().forEach(fault -> text.append("      " + fault.text() + "\n"));
            }
            text.append(WHY_TESTS_FAIL.formatted(KitFolder.page(lab, "TESTS.md")));
        }
        if (!results.leftOut().isEmpty()) {
            text.append(text.isEmpty() ? "" : "\n");
            text.append(LeftOutText.of("this would not be graded", results.leftOut(), paint));
        }
        return text.toString();
    }

    String testedCode() {
        return lab.isTestsOnly() ? "the given code" : "your class";
    }

    private List<OwnTestResult> failed() {
        return results.tests().stream().filter(test -> !test.faults().isEmpty()).toList();
    }

    /** Whether every test would be graded, and passes. */
    boolean isFine() {
        return failed().isEmpty() && results.testsLeftOut() == 0;
    }

    String summary() {
        return "tests that pass: " + (results.tests().size() - failed().size()) + "; that do not pass: "
                + failed().size() + "; that would not be graded: " + results.testsLeftOut();
    }
}
