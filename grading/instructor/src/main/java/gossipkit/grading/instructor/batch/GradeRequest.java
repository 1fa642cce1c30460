package gossipkit.grading.instructor.batch;

import java.util.Optional;
import java.util.SortedMap;

/**
 * A grade that is wanted, as other processes are asked for it, here or through the queue.
 *
 * @param key decides it
 * @param lab the name of the lab
 * @param files the text of the submission's files, by file name
 * @param mutants as in {@link JobKind}
 */
public record GradeRequest(GradeKey key, String lab, SortedMap<String, String> files, Optional<String> mutants) {}
