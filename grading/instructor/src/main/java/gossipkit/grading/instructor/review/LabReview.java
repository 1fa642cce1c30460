package gossipkit.grading.instructor.review;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Verification;
import gossipkit.grading.quiz.Quiz;
import java.util.Optional;
import java.util.function.Consumer;

/** Verifies one lab: first what can be read and compiled, then the grades, then all that is built on them. */
public final class LabReview {

    /** The detail for an optional part that a lab does not have. */
    static final String NONE = "this lab has none";

    private final Equipment equipment;
    private final KitFolder kit;
    private final Lab lab;
    private final Consumer<Finding> listener;
    private final Consumer<String> progress;
    private boolean kept = true;

    /**
     * @param listener told about each finding as it is made
     * @param progress told what is being done, in a few words
     */
    public LabReview(Equipment equipment, Lab lab, Consumer<Finding> listener, Consumer<String> progress) {
        this.equipment = equipment;
        this.kit = equipment.kit();
        this.lab = lab;
        this.listener = listener;
        this.progress = progress;
    }

    /**
     * Examines all that belongs to the lab.
     *
     * @return whether all is in order
     */
    public boolean run(int seeds) {
        Optional<CheckCatalogue> checks = checks();
        checks.ifPresent(all -> tell(CardReview.review(kit, all)));
        tell(InstructionsReview.review(kit, lab, checks));
        if (!lab.isImported()) {
            tell(StarterReview.review(kit, lab));
        }
        if (!lab.isImported() || new Quiz(kit, lab).exists()) {
            tell(QuizReview.review(kit, lab));
        }
        ClassesReview classes = new ClassesReview(equipment.subjects(), lab);
        boolean crosses = lab.isImported() || tell(classes.crossing());
        boolean compiles = tell(classes.starterAndReference());
        Finding samples = classes.samples();
        boolean samplesCompile = lab.isImported() && samples.kept() || tell(samples);
        boolean mutantsApply =
                compiles && tell(new MutantsReview(equipment.subjects(), lab).review(equipment.mutants(), progress));
        if (checks.isEmpty() || !samplesCompile || !mutantsApply || !crosses) {
            return stop();
        }
        verification(checks.get(), seeds).run(this::tell, progress);
        if (lab.isImported()) {
            OptionalParts.missing(kit, checks.get()).forEach(this::tell);
            return kept;
        }
        progress.accept("the unit tests");
        tell(UnitTestsReview.review(kit, lab));
        progress.accept("the example test");
        try (IsolatedTests isolated = IsolatedTests.start()) {
            tell(new ExampleTestReview(equipment.subjects(), lab).review(isolated));
        }
        progress.accept("the debrief");
        tell(new DebriefReview(equipment, lab).review());
        tell(new HuntReview(equipment, lab).review(Integer.MAX_VALUE, progress));
        return kept;
    }

    /** As {@link #run}, but only what shows that the kit works on this machine. */
    public boolean runQuickly(int seeds) {
        Optional<CheckCatalogue> checks = checks();
        ClassesReview classes = new ClassesReview(equipment.subjects(), lab);
        Finding crossing = classes.crossing();
        if (!crossing.kept() && !tell(crossing) || !tell(classes.starterAndReference()) || checks.isEmpty()) {
            return stop();
        }
        verification(checks.get(), seeds).runQuickly(this::tell, progress);
        return kept;
    }

    private Optional<CheckCatalogue> checks() {
        return tell(CheckClasses.review(kit, lab))
                ? Optional.of(equipment.checks().apply(lab))
                : Optional.empty();
    }

    private Verification verification(CheckCatalogue checks, int seeds) {
        return new Verification(
                equipment.subjects(), KnownMutants.of(lab, equipment.mutants().get()), checks, seeds);
    }

    private boolean stop() {
        return tell(new Finding("the lab can be graded", false, "fix the problems above; the rest was not examined"));
    }

    private boolean tell(Finding finding) {
        listener.accept(finding);
        kept &= finding.kept();
        return finding.kept();
    }
}
