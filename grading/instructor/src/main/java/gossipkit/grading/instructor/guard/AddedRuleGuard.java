package gossipkit.grading.instructor.guard;

import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.PublishedSolution;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.Ungradable;
import java.util.stream.Collectors;

/** Stops a command if a rule that the course adds would not keep the published solution from passing. */
record AddedRuleGuard(KitFolder kit, CheckCatalogue checks) {

    /** @throws UsageError if a rule has no check that decides the pass */
    void requireChecks() {
        Lab lab = checks.lab();
        for (Rule rule : lab.addedRules()) {
            if (checks.of(rule).isEmpty()) {
                throw new UsageError("nothing was written, because the added rule " + rule + " of " + lab
                        + " has no check that counts. Write one with @Check(rules = \"" + rule + "\") in the course's"
                        + " folder visible-checks/" + lab + " or checks/" + lab
                        + ". Neither it nor its task may be dropped, and the task must not belong to the bonus");
            }
        }
    }

    /** @throws UsageError if the kit's own reference keeps a rule, as far as that rule's checks can tell */
    void requirePublishedSolutionToFail(SubjectLoader loader, Seed seed) {
        Lab lab = checks.lab();
        if (lab.addedRules().isEmpty()) {
            return;
        }
        try (LoadedSubject published = Ungradable.orFault(
                () -> loader.load(new PublishedSolution(kit, lab).sources().base()))) {
            for (Rule rule : lab.addedRules()) {
                if (!breaks(published, rule, seed)) {
                    throw new UsageError(
                            "nothing was written, because the kit's own reference of " + lab
                                    + " keeps the added rule " + rule
                                    + ", so published solutions would pass. Its checks are "
                                    + checks.of(rule).stream()
                                            .map(CheckInfo::id)
                                            .collect(Collectors.joining(", "))
                                    + ". Expected: one of them fails on the kit's reference. Found: all pass. Write a check with an input for which the rule changes the result");
                }
            }
        }
    }

    private boolean breaks(LoadedSubject subject, Rule rule, Seed seed) {
        subject.budget().renew();
        return new Suite(checks, SuiteSettings.outcomesOnly())
                .run(subject, seed.value(), checks.of(rule), Progress.NONE).checks().stream()
                        .anyMatch(check -> !check.passed());
    }
}
