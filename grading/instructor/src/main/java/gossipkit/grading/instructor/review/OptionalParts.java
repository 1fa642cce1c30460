package gossipkit.grading.instructor.review;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.mutation.GradedMutants;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** What an imported lab works without, and is better with. */
final class OptionalParts {

    private OptionalParts() {}

    /** Advice for each part that the lab lacks. */
    static List<Finding> missing(KitFolder kit, CheckCatalogue checks) {
        Lab lab = checks.lab();
        long withoutHints = checks.checks().stream()
                .filter(check -> !check.hidden() && check.hints().isEmpty())
                .count();
        List<Finding> advice = new ArrayList<>();
        if (withoutHints > 0 && lab.clauses().isEmpty()) {
            advice.add(Finding.advice(
                    "no hints for " + withoutHints + " of " + checks.checks().size() + " checks",
                    "a report would show them under a failure"));
        }
        new GradedMutants(kit, lab).warning().ifPresent(warning -> advice.add(Finding.advice("graded tests", warning)));
        if (lab.rules().isEmpty()) {
            advice.add(Finding.advice("no rules", "a cohort report would count the learners who break each rule"));
        }
        if (!Files.isDirectory(kit.variants(lab))) {
            advice.add(
                    Finding.advice("no variants", "another correct solution would show a test that demands too much"));
        }
        if (lab.guarantees().isEmpty()) {
            advice.add(Finding.advice("no guarantees", "the points alone decide who passes"));
        }
        if (lab.classicMistakes().isEmpty()) {
            advice.add(Finding.advice("no classic mistakes", "a report would name a well-known mistake"));
        }
        return advice;
    }
}
