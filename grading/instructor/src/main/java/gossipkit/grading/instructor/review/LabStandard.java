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

/** What {@code verify} demands of a lab, as far as that depends on whether it was written for the kit or imported. */
public sealed interface LabStandard permits WrittenStandard, ImportedStandard {

    static LabStandard of(Lab lab) {
        return lab.isImported() ? new ImportedStandard(lab) : new WrittenStandard(lab);
    }

    /** Keeps a problem with rules, hints, mutants or samples if the lab must have these. */
    <T> Optional<T> unlessOptional(T problem);

    /** What is wrong with a task that has so many visible and hidden classes of checks. */
    Optional<String> problemOfTask(Item task, long shown, long hidden);

    /** What the lab's own implementations must do, as the end of a promise. */
    String demandOnClasses();

    /** The name of the type that the checks call. */
    String calledType();

    /** Reviews the grade of the starter in that folder. */
    Finding starter(GradeReport report, Path folder);

    /** Reviews what learners read. The checks are empty if they cannot be listed. */
    List<Finding> texts(KitFolder kit, Optional<CheckCatalogue> checks);

    /** Reviews the interface through which checks call a submission, if the lab has one. */
    Optional<Finding> crossing(ClassesReview classes);

    /** Runs the reference together with its checks in the sandbox, if the checks run there. */
    Optional<Finding> sandbox(Equipment equipment, CheckCatalogue checks);

    /** Reviews all that is built on grades. */
    void extras(Equipment equipment, CheckCatalogue checks, Consumer<Finding> listener, Consumer<String> progress);
}
