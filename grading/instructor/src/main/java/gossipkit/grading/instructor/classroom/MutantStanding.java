package gossipkit.grading.instructor.classroom;

import gossipkit.grading.instructor.classroom.ClassReport.Row;
import gossipkit.grading.instructor.classroom.KnownMistakes.KnownMistake;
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
        return mistakes.all().stream()
                .map(mistake -> of(rows, mistake))
                .filter(standing -> standing.exact + standing.near > 0)
                .sorted(Comparator.comparing(MutantStanding::exact)
                        .thenComparing(MutantStanding::near)
                        .reversed())
                .toList();
    }

    private static MutantStanding of(List<Row> rows, KnownMistake mistake) {
        List<Likeness> all = rows.stream().map(Row::likeness).toList();
        return new MutantStanding(
                mistake.id(),
                mistake.title(),
                (int) all.stream()
                        .filter(likeness -> likeness.exact().contains(mistake.id()))
                        .count(),
                (int) all.stream()
                        .filter(likeness -> likeness.near().stream()
                                .anyMatch(near -> near.mutant().equals(mistake.id())))
                        .count());
    }
}
