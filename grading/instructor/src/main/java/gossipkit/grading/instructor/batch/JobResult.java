package gossipkit.grading.instructor.batch;

import java.util.Optional;

/** What a worker makes of a job. It is a record, so that it can be sent and kept as JSON. */
public sealed interface JobResult permits TimedReport, TestsGrade {

    /** Why the grader itself failed, if it did. */
    Optional<String> graderFault();

    /** This result with nothing in it that leads to a hidden seed. */
    JobResult withoutSeed();

    default Record asRecord() {
        return (Record) this;
    }
}
