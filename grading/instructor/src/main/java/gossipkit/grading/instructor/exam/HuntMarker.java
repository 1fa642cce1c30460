package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.instructor.cohort.AlikeSources;
import gossipkit.grading.instructor.cohort.Fingerprinting;
import gossipkit.grading.report.marking.Score;
import java.util.List;
import java.util.Optional;

/**
 * Marks what learners hand in: half of the points for showing the bug, half for mending it.
 *
 * @param grader of the lab; need not explain failures
 * @param wholeLab has the checks that the course drops too
 * @param subjects where mended classes run
 * @param isolated where tests run
 */
public record HuntMarker(
        HuntTask task,
        Grader grader,
        Grader wholeLab,
        OwnTestsGrader tests,
        IsolatedSubjects subjects,
        IsolatedTests isolated,
        long seed) {

    private static final Points HALF = Points.of(50);

    /**
     * @throws Ungradable if there is no mark: the submission cannot be opened or is ambiguous, or no check can judge it
     * @throws GraderFault if the grader itself fails
     */
    public Score mark(Submission submission, Bug bug) throws Ungradable {
        if (isUntouched(submission, bug)) {
            return Score.of(Points.ZERO, "not shown; not mended").withStarter(true);
        }
        Optional<String> notShown = whyNotShown(submission, bug);
        Optional<String> notMended;
        String graded = "";
        try {
            SubjectSources mended =
                    submission.readChanged(grader.lab(), bug.source()).base();
            graded = mended.selection()
                    .map(FileSelection::graded)
                    .filter(path -> !path.equals(grader.lab().exercise().file()))
                    .map("; graded file: "::concat)
                    .orElse("");
            notMended = whyNotMended(mended, bug);
        } catch (Ungradable why) {
            notMended = reason(why);
        }
        Points score = (notShown.isEmpty() ? HALF : Points.ZERO).plus(notMended.isEmpty() ? HALF : Points.ZERO);
        String mending = notMended.map("not mended: "::concat).orElse("mended");
        return Score.of(score, notShown.map("not shown: "::concat).orElse("shown") + "; " + mending + graded);
    }

    private boolean isUntouched(Submission submission, Bug bug) {
        try {
            return isUnchanged(
                            submission.readChanged(grader.lab(), bug.source()).base(), bug)
                    && isSameCode(
                            submission
                                    .read(grader.lab(), HuntTask.TEST, task.test())
                                    .files()
                                    .get(HuntTask.TEST),
                            task.test());
        } catch (Ungradable why) {
            // Marking names the file that is missing or unreadable.
            return false;
        }
    }

    private static boolean isUnchanged(SubjectSources mended, Bug bug) {
        return mended.files().size() == 1
                && isSameCode(mended.files().get(mended.lab().exercise().file()), bug.source());
    }

    private static boolean isSameCode(String one, String other) {
        return SourceOutline.of(one).codeHash().equals(SourceOutline.of(other).codeHash());
    }

    private Optional<String> whyNotShown(Submission submission, Bug bug) throws Ungradable {
        Lab lab = grader.lab();
        try {
            // Tests can print what they are tried with: that must not lead back to a hidden seed.
            long ofTests = new Sha256().add(seed + " tests of a hunt").number();
            SubjectSources own = submission.read(lab, HuntTask.TEST, task.test());
            TestResults results = tests.tryOn(own, bug, ofTests, isolated);
            if (results.tests().stream().anyMatch(test -> !test.kills().isEmpty())) {
                return Optional.empty();
            }
            return results.tests().stream()
                    .flatMap(test -> test.faults().stream().map(fault -> test.name() + " " + fault.text()))
                    .findFirst()
                    .or(() -> results.leftOut().stream().findFirst().map(UngradedCode::text))
                    .or(() -> Optional.of("no test fails each time on the class that you got"));
        } catch (Ungradable why) {
            return reason(why);
        }
    }

    private Optional<String> whyNotMended(SubjectSources mended, Bug bug) throws Ungradable {
        String file = grader.lab().exercise().file();
        if (isUnchanged(mended, bug)) {
            return Optional.of(file + " is as it was handed out");
        }
        Fingerprinting prints = new Fingerprinting(List.of());
        // Else the published solution would mend every bug.
        if (prints.of(List.of(mended.files().get(file))).percentOfBoth(prints.of(List.of(bug.source())))
                < AlikeSources.PERCENT_MIN) {
            return Optional.of(file + " is not the class that you got");
        }
        Optional<String> failure = whyNotFull(mended, grader);
        if (failure.isEmpty() && !notices(grader, bug)) {
            requireProofByDroppedChecks(mended, bug);
        }
        return failure;
    }

    /** A dropped check can confirm a fix. It may be unfair, so its failure costs no points: the instructor decides. */
    private void requireProofByDroppedChecks(SubjectSources mended, Bug bug) throws Ungradable {
        SubjectSources inWholeLab = new SubjectSources(mended.name(), wholeLab.lab(), mended.files());
        if (!notices(wholeLab, bug) || whyNotFull(inWholeLab, wholeLab).isPresent()) {
            throw new Ungradable(
                    Verdict.AMBIGUOUS,
                    mended.name(),
                    "no check of this course notices the bug " + bug.mutant().id()
                            + ", so the kit cannot tell whether it is mended: read the code, and set mark in --adjust");
        }
    }

    private boolean notices(Grader checks, Bug bug) {
        return new BugDetector(checks, subjects, seed).notices(bug);
    }

    private Optional<String> whyNotFull(SubjectSources mended, Grader checks) throws Ungradable {
        try (LoadedSubject loaded = subjects.load(mended)) {
            GradeReport report = new LearnersView(false, false).of(checks.grade(loaded, seed, Optional.empty()));
            if (report.verdict() != Verdict.GRADED) {
                throw new Ungradable(
                        report.verdict(), mended.name(), report.reason().orElseThrow());
            }
            return report.failures().stream()
                    .findFirst()
                    .map(check -> report.hasFullScore()
                            ? "it fails " + check.id() + "; a hunt also demands the checks that cost no points"
                            : "it gets " + report.score() + ", and fails " + check.id());
        }
    }

    private static Optional<String> reason(Ungradable why) throws Ungradable {
        why.requireSubjectAtFault();
        if (!why.verdict().hasScore()) {
            throw why;
        }
        return Optional.of(why.reason().lines().findFirst().orElse(why.verdict().name()));
    }
}
