package gossipkit.grading.instructor.review;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.authoring.Finding;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs {@code kit verify} for one lab: first the reviews of its files, then those that need grades. */
public final class LabReview {

    /** The detail for an optional part that a lab does not have. */
    static final String NONE = "this lab has none";

    private final Equipment equipment;
    private final KitFolder kit;
    private final Lab lab;
    private final LabStandard standard;
    private final Consumer<Finding> listener;
    private final Consumer<String> progress;
    private boolean passed = true;

    /** {@code listener} gets each finding as it is made, and {@code progress} a few words on the current step. */
    public LabReview(Equipment equipment, Lab lab, Consumer<Finding> listener, Consumer<String> progress) {
        this.equipment = equipment;
        this.kit = equipment.kit();
        this.lab = lab;
        this.standard = LabStandard.of(lab);
        this.listener = listener;
        this.progress = progress;
    }

    /** Runs all reviews, and returns whether the lab passes them. {@code seeds} is how many seeds to grade with. */
    public boolean run(int seeds) {
        Optional<CheckCatalogue> checks = checks();
        checks.ifPresent(all -> report(LabYamlReview.review(kit, all)));
        standard.reviewTexts(kit, checks).forEach(this::report);
        ImplementationsReview classes = new ImplementationsReview(equipment.subjects(), lab);
        boolean typesFit =
                standard.reviewTransferableTypes(classes).map(this::report).orElse(true);
        boolean compiles = report(classes.starterAndReference());
        boolean samplesCompile = classes.samples().map(this::report).orElse(true);
        boolean mutantsApply =
                compiles && report(new MutantsReview(equipment.subjects(), lab).review(equipment.mutants(), progress));
        if (checks.isEmpty() || !samplesCompile || !mutantsApply || !typesFit || !runsInSandbox(checks.get())) {
            return reportUngradable();
        }
        verification(checks.get(), seeds).run(this::report, progress);
        reviewFirstPage(seeds);
        standard.reviewExtras(equipment, checks.get(), this::report, progress);
        return passed;
    }

    /** As {@link #run}, but only what shows that the kit works on this machine. */
    public boolean runQuickly(int seeds) {
        Optional<CheckCatalogue> checks = checks();
        ImplementationsReview classes = new ImplementationsReview(equipment.subjects(), lab);
        boolean typesFit = standard.reviewTransferableTypes(classes)
                .map(found -> found.kept() || report(found))
                .orElse(true);
        if (!typesFit || !report(classes.starterAndReference()) || checks.isEmpty() || !runsInSandbox(checks.get())) {
            return reportUngradable();
        }
        verification(checks.get(), seeds).runQuickly(this::report, progress);
        CorrectSolutionsReview solutions = new CorrectSolutionsReview(equipment.subjects(), lab);
        if (solutions.hasSolutions()) {
            report(solutions.skipped());
        }
        return passed;
    }

    private void reviewFirstPage(int seeds) {
        Optional<Lab> byPage = lab.byPage();
        if (byPage.isPresent() && report(FirstPageReview.review(kit, byPage.get()))) {
            verification(equipment.checks().apply(byPage.get()), seeds)
                    .runOnFirstPage(finding -> report(finding.under("rules: page")), progress);
        }
    }

    private boolean runsInSandbox(CheckCatalogue checks) {
        return standard.sandbox(equipment, checks).map(this::report).orElse(true);
    }

    private Optional<CheckCatalogue> checks() {
        return report(CheckClassesReview.review(kit, lab))
                ? Optional.of(equipment.checks().apply(lab))
                : Optional.empty();
    }

    private Verification verification(CheckCatalogue checks, int seeds) {
        return new Verification(
                equipment.subjects(), KnownMutants.of(lab, equipment.mutants().get()), checks, seeds);
    }

    private boolean reportUngradable() {
        return report(new Finding("the lab can be graded", false, "fix the problems above; the rest was not examined"));
    }

    private boolean report(Finding finding) {
        listener.accept(finding);
        passed &= finding.kept();
        return finding.kept();
    }
}
