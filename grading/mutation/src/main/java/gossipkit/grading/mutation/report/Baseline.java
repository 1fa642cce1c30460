package gossipkit.grading.mutation.report;

import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.Score;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What {@code --max-drop} compares a lab's report with.
 *
 * @param scores without excluded mutants, by their names. A score that is missing or has no mutants is not listed
 * @param survivors the names of the surviving mutants of each score
 */
record Baseline(SortedMap<String, Score> scores, SortedMap<String, List<String>> survivors) {

    static final String WRITTEN = "written mutants";
    static final String REFERENCE = "PIT on the reference";
    static final String VARIANTS = "PIT on the variants";

    /** The last value of each score in those reports. A report without PIT in between thus hides no drop. */
    static Baseline of(List<Snapshot> reports) {
        Baseline last = new Baseline(new TreeMap<>(), new TreeMap<>());
        for (Snapshot report : reports) {
            List<String> written = report.mutants().keySet().stream()
                    .filter(id -> report.mutants().get(id).is(MutantResult.Status.SURVIVED))
                    .toList();
            last.put(WRITTEN, report.written().orElse(null), Optional.of(written));
            last.put(REFERENCE, report.pit(), Optional.of(report.survivors()));
            last.put(VARIANTS, report.variants(), report.variantSurvivors());
        }
        return last;
    }

    static Baseline of(InstructorReport report) {
        return of(List.of(Snapshot.of(report)));
    }

    /** The baseline that accepts a report. A score that PIT has not renewed keeps its value, so its guard stays on. */
    Baseline updatedBy(InstructorReport report) {
        Baseline next = of(report);
        Map.of(REFERENCE, report.pit().reference(), VARIANTS, report.pit().ofVariants())
                .forEach((name, outcome) -> {
                    boolean isGone =
                            name.equals(VARIANTS) && report.pit().variants().isEmpty();
                    if (outcome.results().isEmpty() && !isGone) {
                        next.put(name, scores.get(name), Optional.ofNullable(survivors.get(name)));
                    }
                });
        return next;
    }

    private void put(String name, Score score, Optional<List<String>> survived) {
        if (score != null && score.of() > 0) {
            scores.put(name, score);
            survivors.compute(name, (same, earlier) -> survived.orElse(null));
        }
    }

    /** How many more mutants of that name survive than in the earlier baseline; 0 if that has no such list. */
    int newSince(Baseline earlier, String score, String mutant) {
        return earlier.survivors.containsKey(score)
                ? Collections.frequency(survivors.getOrDefault(score, List.of()), mutant)
                        - Collections.frequency(earlier.survivors.get(score), mutant)
                : 0;
    }
}
