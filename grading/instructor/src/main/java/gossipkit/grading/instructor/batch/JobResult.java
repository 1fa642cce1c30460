package gossipkit.grading.instructor.batch;

import java.util.Optional;

/** The result of grading one job of a batch. Implementations are records, to be sent and cached as JSON. */
public sealed interface JobResult permits TimedReport, TestsGrade {

    Optional<String> graderFault();

    /** This result without anything that could reveal a hidden seed. */
    JobResult withoutSeed();

    default Record asRecord() {
        return (Record) this;
    }
}
