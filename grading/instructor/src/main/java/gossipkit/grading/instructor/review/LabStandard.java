package gossipkit.grading.instructor.review;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The demands of {@code kit verify} that differ between a lab written for the kit and an imported lab. */
public sealed interface LabStandard permits WrittenStandard, ImportedStandard {

    static LabStandard of(Lab lab) {
        return lab.isImported() ? new ImportedStandard(lab) : new WrittenStandard(lab);
    }

    /** Filters a problem with rules, hints, points, mutants or variants: empty for an imported lab, which is freer. */
    <T> Optional<T> unlessOptional(T problem);

    /** What is wrong with the task, given its numbers of visible and hidden classes of checks. */
    Optional<String> problemOfTask(Item task, long shown, long hidden);

    /** The words that complete "starter and reference ..." in a finding, such as "compile". */
    String demandOnClasses();

    /** The name of the type that the checks call. */
    String calledType();

    /** Judges whether the starter's grade is low enough. A flaw points into the starter's {@code folder}. */
    Finding starter(GradeReport report, Path folder);

    /** Reviews what learners read. The checks are empty if they cannot be listed. */
    List<Finding> reviewTexts(KitFolder kit, Optional<CheckCatalogue> checks);

    /** Checks that the types of the lab's interface can be sent to the sandbox; empty if it has no interface. */
    Optional<Finding> reviewTransferableTypes(ImplementationsReview classes);

    /** Runs the reference together with its checks in the sandbox, if the checks run there. */
    Optional<Finding> sandbox(Equipment equipment, CheckCatalogue checks);

    /** Runs the last reviews, which need a lab that can be graded, or gives advice on optional parts. */
    void reviewExtras(
            Equipment equipment, CheckCatalogue checks, Consumer<Finding> listener, Consumer<String> progress);
}
