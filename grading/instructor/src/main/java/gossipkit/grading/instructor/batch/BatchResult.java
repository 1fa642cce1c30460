package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What became of a batch.
 *
 * @param grades of all submissions, sorted by name
 * @param gradedNow the names of those that this call gave to a worker; of identical ones, the first
 */
public record BatchResult(List<Grade> grades, List<String> gradedNow) {

    /** How many have no verdict but the grader's own fault. */
    public long faults() {
        return grades.stream()
                .filter(grade -> grade.verdict() == Verdict.GRADER_ERROR)
                .count();
    }

    /** The verdicts in a line: {@code 3 graded, 1 NOT_COMPILED}. Only the final marks say who has passed. */
    public String counts() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        grades.stream()
                .map(Grade::verdict)
                .sorted()
                .map(verdict -> verdict == Verdict.GRADED ? "graded" : verdict.name())
                .forEach(result -> counts.merge(result, 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }
}
