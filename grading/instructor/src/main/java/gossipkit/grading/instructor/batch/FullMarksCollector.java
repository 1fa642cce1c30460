package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Collects the submissions that get all points in a batch, for {@code kit report --suggest}. Writes no reports. */
public final class FullMarksCollector implements BatchPipeline.Reports {

    private final Lab lab;
    private final SortedMap<String, SubjectSources> candidates = new ConcurrentSkipListMap<>();
    private final SortedMap<String, String> graderFaults = new ConcurrentSkipListMap<>();

    public FullMarksCollector(Lab lab) {
        this.lab = lab;
    }

    @Override
    public JobKind kind() {
        return JobKind.classes(lab);
    }

    @Override
    public void found(Submission submission, SubjectSources sources) {
        candidates.put(submission.name(), sources);
    }

    @Override
    public Grade write(Submission submission, JobResult result) {
        GradeReport report = Rubric.scoredAnew(((TimedReport) result).report());
        result.graderFault().ifPresent(reason -> graderFaults.put(submission.name(), reason));
        if (!report.hasFullScore()) {
            candidates.remove(submission.name());
        }
        return new Grade(submission.name(), report.verdict(), report.passed());
    }

    @Override
    public void write(Submission submission, Ungradable why, boolean wasRead) {
        candidates.remove(submission.name());
        if (why.verdict() == Verdict.GRADER_ERROR) {
            graderFaults.put(submission.name(), why.reason());
        }
    }

    /** @throws GraderFault if the grader has failed on a submission, which might have had all points */
    public SortedMap<String, CompiledSubject> compile(IsolatedSubjects sandbox) {
        if (!graderFaults.isEmpty()) {
            String name = graderFaults.firstKey();
            throw new GraderFault(Harmless.name(name) + " could not be graded: " + graderFaults.get(name));
        }
        SortedMap<String, CompiledSubject> compiled = new TreeMap<>();
        candidates.forEach((name, code) -> compiled.put(name, Ungradable.orFault(() -> sandbox.compile(code))));
        return compiled;
    }
}
