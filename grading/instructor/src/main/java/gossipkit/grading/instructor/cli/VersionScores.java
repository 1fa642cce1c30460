package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.instructor.batch.BatchPipeline;
import gossipkit.grading.instructor.batch.Grade;
import gossipkit.grading.instructor.batch.JobKind;
import gossipkit.grading.instructor.batch.JobResult;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.util.Optional;

/**
 * Enters the scores of single commits into the gradebook, which compares them. That writes no report, and does not
 * count in the cohort's statistics.
 */
record VersionScores(BatchPipeline.ScoredReports reports, Gradebook gradebook) implements BatchPipeline.Reports {

    @Override
    public JobKind kind() {
        return reports.kind();
    }

    @Override
    public void found(Submission version, SubjectSources sources) {
        reports.inspect(version, sources);
    }

    @Override
    public Grade write(Submission version, JobResult result) {
        Optional<Score> score = reports.scoreOf(version, result);
        enter(version, score, "the grader failed on it");
        return new Grade(version.name(), score.isPresent() ? Verdict.GRADED : Verdict.GRADER_ERROR, false);
    }

    @Override
    public void write(Submission version, Ungradable why, boolean wasRead) {
        enter(version, reports.scoreOf(version, why), why.reason());
    }

    private void enter(Submission version, Optional<Score> score, String whyNone) {
        Work work = kind().mutants().isPresent() ? Work.TESTS : Work.CODE;
        score.ifPresentOrElse(
                found -> gradebook.enter(version.name(), work, found),
                () -> gradebook.withhold(version.name(), whyNone));
    }
}
