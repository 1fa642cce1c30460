package gossipkit.grading.instructor.review;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.instructor.exam.Bug;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks for {@code kit verify} that each bug of a lab's hunt applies to its variant, and fails its task. */
final class HuntReview {

    private static final String REQUIREMENT = "each bug of the hunt fails its task";
    private static final long SEED = 1;

    private final Equipment equipment;
    private final Lab lab;
    private final LabFileText file;

    HuntReview(Equipment equipment, Lab lab) {
        this.equipment = equipment;
        this.lab = lab;
        this.file = LabFileText.read(equipment.kit().bugs(lab));
    }

    Finding review(int bugsToGradeMax, Consumer<String> progress) {
        if (!file.exists()) {
            return Finding.of(REQUIREMENT, LabReview.NONE + ", so a hunt deals out mutants", List.of());
        }
        List<Bug> bugs;
        try {
            bugs = Bug.all(equipment.kit(), lab);
        } catch (UsageError misfit) {
            return Finding.of(REQUIREMENT, "", Flaw.of(file.path(), List.of(misfit.error())));
        }
        Grader grader = equipment.outcomes(lab);
        List<Flaw> flaws = new ArrayList<>();
        for (Bug bug : bugs.subList(0, Math.min(bugsToGradeMax, bugs.size()))) {
            String id = bug.mutant().id();
            progress.accept("the bug " + id);
            problemOf(bug, grader).ifPresent(what -> flaws.add(file.flaw(what, " " + id + ":")));
        }
        return Finding.of(REQUIREMENT, bugs.size() + " bugs", flaws);
    }

    private Optional<String> problemOf(Bug bug, Grader grader) {
        String item = bug.mutant().declared();
        try {
            // A hunt reorders the private methods. Only a source without errors allows that, so compile it first.
            equipment.subjects().compile(bug.asSubmission(lab));
            Bug dealt = new Bug(bug.mutant(), bug.rearranged(SEED));
            try (LoadedSubject subject = equipment.subjects().load(dealt.asSubmission(lab))) {
                List<CheckInfo> checks = grader.catalogue().of(lab.item(item).orElseThrow());
                return grader.firstKiller(subject, SEED, checks).isEmpty()
                        ? Optional.of("with this bug, the variant passes the task " + item)
                        : Optional.empty();
            }
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return why.reason().lines().findFirst().map(first -> "with this bug: " + first);
        }
    }
}
