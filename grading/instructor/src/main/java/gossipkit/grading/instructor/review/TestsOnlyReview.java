package gossipkit.grading.instructor.review;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.mutation.ResultStore;
import gossipkit.grading.report.owntests.OwnTestsReport;
import gossipkit.grading.report.owntests.OwnTestsText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks that the instructor's own tests get 100 as a submission to a lab in which learners write only tests. */
public record TestsOnlyReview(KitFolder kit, Lab lab) {

    private static final long SEED = 1;
    private static final int REASONS_SHOWN = 5;
    private static final String REMEDY = "Correct the tests, or delete the mutants that should not count";

    /** The annotations that disable a test, with their arguments. */
    private static final Pattern DISABLED =
            Pattern.compile("@[\\w.]*\\b(Disabled|Ignore)\\b(\\s*\\((\"(\\\\.|[^\"\\\\]++)*+\"|[^\")]++)*+\\))?");

    private record Grade(boolean isFull, String result, List<String> reasons) {}

    Finding review() {
        Grade grade = grade();
        return new Finding("your tests get 100", grade.isFull(), grade.result())
                .blaming(kit.rootOf(lab), "kit grade-tests shows why. " + REMEDY);
    }

    /** Why the teacher's tests get less than 100. Empty if they get it, or if learners write code in this lab. */
    public Optional<String> warning() {
        if (!lab.isTestsOnly()) {
            return Optional.empty();
        }
        return Optional.of(grade())
                .filter(grade -> !grade.isFull())
                .map(grade ->
                        "warning: your own tests of " + lab + " get less than 100 as a submission. " + grade.result()
                                + "\n" + String.join("\n", grade.reasons()).indent(2) + REMEDY);
    }

    /** The text that an import prints last: the grade of the teacher's tests. */
    public String text() {
        // A learner's test may need what fails here, such as a private data file.
        String faults =
                grade().reasons().stream().map("\n  scores nothing: "::concat).collect(Collectors.joining());
        return warning().orElse("Your own tests get 100 as a submission." + faults);
    }

    private Grade grade() {
        OwnTestsGrader grader = new OwnTestsGrader(kit, lab);
        return new ResultStore(ResultStore.inCache(kit, lab, "teacher tests"), "", Fingerprint.ofSuite(lab.id(), true))
                .get("teacher", grader.hash(), Grade.class, () -> grade(grader));
    }

    private Grade grade(OwnTestsGrader grader) {
        try (IsolatedTests sandbox = IsolatedTests.start()) {
            SortedMap<String, byte[]> data = lab.project().checkFiles(true);
            data.keySet().removeIf(path -> !FileKinds.mayBeData(path));
            SortedMap<String, String> files = lab.project().tests(true);
            if (lab.project().outline().includeDisabled()) {
                files.replaceAll((path, text) -> DISABLED.matcher(text).replaceAll(""));
            }
            SubjectSources tests = new SubjectSources("your tests", lab, files).withData(data);
            OwnTestsReport report = grader.grade(tests, SEED, sandbox, Progress.NONE);
            if (report.verdict() == Verdict.GRADER_ERROR) {
                throw new GraderFault(report.reason().orElseThrow());
            }
            List<String> reasons = new ArrayList<>(report.results().remarks());
            report.results().leftOut().forEach(code -> reasons.add(code.text()));
            report.tests()
                    .forEach(test -> test.fault().ifPresent(fault -> reasons.add(test.name() + ": " + fault.text())));
            report.mutants().stream()
                    .filter(mutant -> !mutant.isKilled())
                    .forEach(mutant -> reasons.add(mutant.mutant().id() + " survives"));
            return new Grade(
                    report.score().equals(OwnTestsReport.MAX),
                    OwnTestsText.result(report),
                    reasons.stream().limit(REASONS_SHOWN).toList());
        }
    }
}
