package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a batch grades of each submission: the learner's code, or the learner's own tests.
 *
 * @param mutants when grading tests, the hash of the implementations that they run on; empty when grading code
 * @param mutantIds the mutants among these implementations, which the course of the batch has chosen
 */
public record JobKind(Lab lab, Optional<String> mutants, List<String> mutantIds) {

    /** Bounds {@link #widerHashes}, which tries subsets of the dropped tasks. */
    private static final int DROPPED_MAX = 10;

    /** The kind that runs the lab's checks on the learner's code ("classes"). */
    public static JobKind classes(Lab lab) {
        return new JobKind(lab, Optional.empty(), List.of());
    }

    SubjectSources read(Submission submission) throws Ungradable {
        return mutants.isPresent() ? submission.readTests(lab) : submission.read(lab);
    }

    /** For {@link GradeKey#sources}: hashes the files, the Java release, and the mutants or which checks run. */
    public String hash(SubjectSources sources) {
        String files = GradeKey.hash(sources);
        return mutants.map(hash -> new Sha256()
                        .addPart(files)
                        .addPart(hash + lab.java().suffix())
                        .hex())
                .orElseGet(() -> hash(files, dropped()));
    }

    /** The ids of the tasks and single checks that are not graded. */
    List<String> dropped() {
        return List.copyOf(lab.terms().dropped());
    }

    /** The hashes of the same code in batches that dropped fewer tasks, and so ran more checks. None for tests. */
    Stream<String> widerHashes(String filesHash) {
        List<String> dropped = dropped();
        return IntStream.range(0, mutants.isPresent() ? 0 : (1 << Math.min(dropped.size(), DROPPED_MAX)) - 1)
                .mapToObj(subset -> IntStream.range(0, Math.min(dropped.size(), DROPPED_MAX))
                        .filter(index -> (subset >> index & 1) == 1)
                        .mapToObj(dropped::get)
                        .toList())
                .map(droppedSubset -> hash(filesHash, droppedSubset));
    }

    private String hash(String files, List<String> dropped) {
        return dropped.isEmpty() && lab.java() == JavaRelease.DEFAULT && lab.marking() != Marking.PAGE
                ? files
                : new Sha256()
                        .addPart(files)
                        .addPart(dropped + lab.java().suffix() + lab.marking().suffixOfChecks())
                        .hex();
    }

    Class<? extends JobResult> resultType() {
        return mutants.isPresent() ? TestsGrade.class : TimedReport.class;
    }
}
