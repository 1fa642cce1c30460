package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A grade that is wanted, as other processes are asked for it, here or through the queue.
 *
 * @param key decides it
 * @param lab the name of the lab
 * @param files the text of the submission's files, by file name
 * @param mutants as in {@link JobKind}
 * @param dropped the ids of the tasks and checks that the course of the batch does not grade
 * @param java the release that the course of the batch sets
 */
public record GradeRequest(
        GradeKey key,
        String lab,
        SortedMap<String, String> files,
        Optional<String> mutants,
        List<String> dropped,
        JavaRelease java) {

    /** Jobs of earlier releases of the kit lack the last two. */
    public GradeRequest {
        dropped = dropped == null ? List.of() : dropped;
        java = java == null ? JavaRelease.DEFAULT : java;
    }

    /** What to grade. The worker's own {@code course.yaml}, if it has one, plays no part. */
    public Lab labToGrade() {
        return Labs.whole(lab).without(dropped).with(java);
    }

    /** Its kind of task in the queue, see {@link GradeQueue#taskName}. */
    public String taskName() {
        return GradeQueue.taskName(Fingerprint.ofSuite(), key.seed().fingerprint(), java);
    }
}
