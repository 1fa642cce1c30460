package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.Score;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The option {@code --max-drop}: by how many percentage points a score may be below its {@link Baseline}. */
public record MaximumDrop(BigDecimal points) {

    private static final int SURVIVORS_SHOWN_MAX = 10;
    private static final String ADD_PIT = ". Add --with-pit";

    public MaximumDrop {
        if (points.signum() < 0 || points.compareTo(BigDecimal.valueOf(100)) > 0) {
            throw new UsageError("--max-drop is a number of percentage points from 0 to 100: not " + points);
        }
    }

    /** A sentence for each score of that report that has dropped, is gone, or cannot be compared. */
    public List<String> failures(InstructorReport report, InstructorFolder folder) {
        if (!report.matrix().hasScore()) {
            return List.of(report.lab() + ": no score, because " + MutationPhrases.FAILING_REFERENCE);
        }
        Baseline before = folder.baselineOf(report);
        Baseline now = Baseline.of(report);
        List<String> failures = new ArrayList<>();
        for (String name : List.of(Baseline.WRITTEN, Baseline.REFERENCE, Baseline.VARIANTS)) {
            Score earlier = before.scores().get(name);
            Score today = now.scores().get(name);
            if (earlier == null && today != null) {
                failures.add(name + ": there is no baseline to compare with");
            } else if (earlier != null && today == null) {
                failures.add(name + ": " + earlier + " before, now " + absenceOf(name, report));
            } else if (earlier != null && hasDropped(earlier, today)) {
                failures.add(name + ": " + earlier + " before, now " + today + newSurvivors(name, before, now));
            }
        }
        if (failures.isEmpty() && now.scores().isEmpty()) {
            failures.add("there is no score to compare" + ADD_PIT);
        }
        return failures.stream().map(failure -> report.lab() + ": " + failure).toList();
    }

    private static String absenceOf(String score, InstructorReport report) {
        PitOutcome pit = score.equals(Baseline.VARIANTS)
                ? report.pit().ofVariants()
                : report.pit().reference();
        boolean hasNoMutants = score.equals(Baseline.WRITTEN)
                || pit.results().isPresent()
                || score.equals(Baseline.VARIANTS) && report.pit().variants().isEmpty();
        return hasNoMutants ? "no mutants" : pit.text() + ADD_PIT;
    }

    private static String newSurvivors(String score, Baseline before, Baseline now) {
        List<String> names = now.survivors().get(score).stream()
                .filter(name -> now.newSince(before, score, name) > 0)
                .distinct()
                .toList();
        return names.stream()
                        .limit(SURVIVORS_SHOWN_MAX)
                        .map(name -> "\n    new survivor: " + Harmless.line(name, Harmless.CHARS_MAX))
                        .collect(Collectors.joining())
                + (names.size() > SURVIVORS_SHOWN_MAX
                        ? "\n    and " + (names.size() - SURVIVORS_SHOWN_MAX) + " more"
                        : "");
    }

    /** Compares the fractions themselves, since their percentages are rounded. */
    private boolean hasDropped(Score before, Score now) {
        long difference = (long) before.killed() * now.of() - (long) now.killed() * before.of();
        BigDecimal allowed = points.multiply(BigDecimal.valueOf((long) before.of() * now.of()));
        return BigDecimal.valueOf(100 * difference).compareTo(allowed) > 0;
    }

    /** A further line for those failures, which says how to accept the scores. Empty if only PIT has not run. */
    public static String remedy(List<String> failures) {
        if (failures.stream().allMatch(failure -> failure.endsWith(ADD_PIT))) {
            return "";
        }
        return "\nTo make this report the baseline, "
                + (ActiveCourse.folder().isPresent()
                        ? "copy its " + CourseFolder.BASELINE + " into your course's folder, and commit it."
                        : "run it without --max-drop.");
    }
}
