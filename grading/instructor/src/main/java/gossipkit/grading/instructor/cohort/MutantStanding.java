package gossipkit.grading.instructor.cohort;

import static java.util.Collections.frequency;

import gossipkit.grading.instructor.cohort.ClassReport.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * How many submissions fail the same checks as a mutant. {@code class.json} has the components as they are.
 *
 * @param id the mutant's id
 * @param title its mistake in a few words
 * @param exact how many fail exactly the same checks
 * @param near how many fail nearly the same
 */
public record MutantStanding(String id, String title, int exact, int near) {

    /** Those that fail the same checks as any submission, the commonest first. */
    static List<MutantStanding> of(List<Row> rows, KnownMistakes mistakes) {
        List<String> exact = new ArrayList<>();
        List<String> near = new ArrayList<>();
        for (Row row : rows) {
            exact.addAll(row.likeness().exact());
            row.likeness().near().forEach(one -> near.add(one.mutant()));
        }
        return mistakes.all().stream()
                .map(one -> new MutantStanding(
                        one.id(), one.title(), frequency(exact, one.id()), frequency(near, one.id())))
                .filter(standing -> standing.exact + standing.near > 0)
                .sorted(Comparator.comparing(MutantStanding::exact)
                        .thenComparing(MutantStanding::near)
                        .reversed())
                .toList();
    }
}
