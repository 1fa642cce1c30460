package gossipkit.grading.instructor.review;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.owntests.TestRunner;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.TypeReferences;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.instructor.exam.Implementations;
import gossipkit.grading.mutation.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;

/**
 * Checks for {@code kit verify} that the last example test in the instructions works as a learner's test. It must pass
 * on correct solutions, and fail on a trivial one: an implementation that takes no effort and deserves no points.
 */
final class ExampleTestReview {

    private static final String REQUIREMENT = "the example test passes on correct solutions and fails on a trivial one";
    private static final String FILE = "Example.java";

    private final Subjects subjects;
    private final Lab lab;
    private final LabFileText page;

    ExampleTestReview(Subjects subjects, Lab lab) {
        this.subjects = subjects;
        this.lab = lab;
        this.page = LabFileText.read(subjects.kit().instructions(lab).resolve("README.md"));
    }

    Finding review(IsolatedTests isolated) {
        Optional<MatchResult> example = page.blocks("java").stream()
                .filter(block -> new TypeReferences(block.group(1)).mayDeclareTests())
                .reduce((earlier, later) -> later);
        if (example.isEmpty()) {
            return Finding.of(REQUIREMENT, LabReview.NONE, List.of());
        }
        String source = example.get().group(1);
        int line = page.lineAt(example.get().start(1));
        try {
            // Blank lines in front give the compiler's errors the line numbers of the page.
            Map<String, String> files = Map.of(FILE, "\n".repeat(line - 1) + source);
            SubjectSources tests = new SubjectSources("example", lab, new TreeMap<>(files));
            List<Flaw> flaws = problemsOf(isolated, tests).stream()
                    .map(what -> new Flaw(page.path(), line, what))
                    .toList();
            return Finding.of(REQUIREMENT, "line " + line + " of README.md", flaws);
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            List<Flaw> flaws = Flaw.of(page.path().resolveSibling(FILE), why.errors()).stream()
                    .map(flaw -> new Flaw(page.path(), Math.max(line, flaw.line()), flaw.text()))
                    .toList();
            return Finding.of(REQUIREMENT, "", flaws);
        }
    }

    private List<String> problemsOf(IsolatedTests isolated, SubjectSources tests) throws Ungradable {
        List<SubjectSources> trivial = Samples.trivial(lab, subjects.kit(), subjects);
        TestResults results = TestRunner.run(
                tests, () -> new Implementations(subjects.kit(), lab).bench(trivial), 1, isolated, Progress.NONE);
        List<String> problems = new ArrayList<>();
        results.leftOut().forEach(one -> problems.add("this is not graded: " + one.reason()));
        results.tests().stream()
                .flatMap(test -> test.faults().stream())
                .forEach(fault -> problems.add("this test fails on " + fault.on() + ": " + fault.message()));
        if (problems.isEmpty()
                && results.tests().stream().allMatch(test -> test.kills().isEmpty())) {
            problems.add("this test fails on no trivial class: let it assert more");
        }
        return problems;
    }
}
