package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Marking;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A grade that is wanted, as other processes are asked for it, here or through the queue.
 *
 * @param key decides it
 * @param lab the name of the lab
 * @param files the text of the submission's files, by file name
 * @param mutants as in {@link JobKind}
 * @param mutantIds as in {@link JobKind}
 * @param dropped the ids of the tasks and checks that the course of the batch does not grade
 * @param java the release that the course of the batch sets
 * @param byPage whether the course of the batch sets {@code rules: page}
 * @param failures why it has failed in the queue, by the name of the worker
 */
public record GradeRequest(
        GradeKey key,
        String lab,
        SortedMap<String, String> files,
        Optional<String> mutants,
        List<String> mutantIds,
        List<String> dropped,
        JavaRelease java,
        boolean byPage,
        SortedMap<String, String> failures) {

    /** A request that no worker has tried yet. */
    public GradeRequest(
            GradeKey key,
            String lab,
            SortedMap<String, String> files,
            Optional<String> mutants,
            List<String> mutantIds,
            List<String> dropped,
            JavaRelease java,
            boolean byPage) {
        this(key, lab, files, mutants, mutantIds, dropped, java, byPage, new TreeMap<>());
    }

    /** This request after that worker has failed at it. */
    GradeRequest failedOn(String worker, String reason) {
        SortedMap<String, String> all = new TreeMap<>(failures);
        all.put(worker, reason);
        return new GradeRequest(key, lab, files, mutants, mutantIds, dropped, java, byPage, all);
    }

    /** What to grade. The worker's own {@code course.yaml}, if it has one, plays no part. */
    public Lab labToGrade() {
        return labToGrade(lab, dropped, java, byPage);
    }

    /** The lab that a request with those components grades. */
    static Lab labToGrade(String lab, List<String> dropped, JavaRelease java, boolean byPage) {
        return Labs.defaults(lab).without(dropped).with(java).with(byPage ? Marking.PAGE : Marking.RULES);
    }

    /** Its kind of task in the queue, see {@link GradeQueue#taskName}. */
    public String taskName() {
        return GradeQueue.taskName(Fingerprint.ofSuite(), key.seed().fingerprint(), java);
    }
}
