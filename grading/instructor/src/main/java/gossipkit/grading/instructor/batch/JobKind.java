package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;

/**
 * What a batch grades of each submission: the lab's class, or the learner's own tests.
 *
 * @param mutants for tests, the hash of the implementations that they run on; empty for classes
 */
public record JobKind(Lab lab, Optional<String> mutants) {

    /** The lab's class, by the checks. */
    public static JobKind classes(Lab lab) {
        return new JobKind(lab, Optional.empty());
    }

    SubjectSources read(Submission submission) throws Ungradable {
        return mutants.isPresent() ? submission.readTests(lab) : submission.read(lab);
    }

    /** For {@link GradeKey#sources}. The hash of the suite does not cover the mutants, so this one does. */
    public String hash(SubjectSources sources) {
        String files = GradeKey.hash(sources);
        return mutants.map(hash -> new Sha256().addPart(files).addPart(hash).hex())
                .orElse(files);
    }

    Class<? extends JobResult> resultType() {
        return mutants.isPresent() ? TestsGrade.class : TimedReport.class;
    }
}
