package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Verdict;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What became of a batch.
 *
 * @param grades of all submissions, sorted by name
 * @param gradedNow how many were given to a worker by this call
 */
public record BatchResult(List<Grade> grades, int gradedNow) {

    /** How many have no verdict but the grader's own fault. */
    public long faults() {
        return grades.stream()
                .filter(grade -> grade.verdict() == Verdict.GRADER_ERROR)
                .count();
    }

    /**
     * The totals in a line: {@code 3 passed, 1 NOT_COMPILED}.
     *
     * @param graded what to call a submission that was graded
     */
    public String counts(Function<Grade, String> graded) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        grades.stream()
                .sorted(Comparator.comparing(Grade::verdict).thenComparing(grade -> !grade.passed()))
                .map(grade -> grade.verdict() == Verdict.GRADED
                        ? graded.apply(grade)
                        : grade.verdict().name())
                .forEach(result -> counts.merge(result, 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }
}
