package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.mutation.Samples;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Grades a checkout's correct solutions for {@code kit verify}, since a changed rule can make them wrong. Unlike the
 * variants, they get one seed, and may come near the limits.
 */
final class CorrectSolutionsReview {

    private final Subjects subjects;
    private final Lab lab;
    private final List<Path> folders;

    CorrectSolutionsReview(Subjects subjects, Lab lab) {
        this.subjects = subjects;
        this.lab = lab;
        // They were written for the kit's rules alone.
        this.folders =
                lab.addedRules().isEmpty() ? Samples.folders(subjects.kit().correctSolutions(lab)) : List.of();
    }

    boolean hasSolutions() {
        return !folders.isEmpty();
    }

    Finding review(Grader grader, long seed, Consumer<String> progress) {
        List<Flaw> flaws = new ArrayList<>();
        for (Path folder : folders) {
            progress.accept(folder.getFileName().toString());
            problemOf(folder, grader, seed)
                    .ifPresent(
                            problem -> flaws.add(new Flaw(folder, problem + "; correct this solution, or the check")));
        }
        return Finding.of(description() + " fail no check", "graded with seed " + seed, flaws);
    }

    /** What {@code --quick} says in place of the review. */
    Finding skipped() {
        return Finding.advice(
                "--quick does not grade " + description(), "after a change of a rule, run verify without --quick");
    }

    private String description() {
        Path parent = subjects.kit().correctSolutions(lab);
        return "the " + folders.size() + " correct solutions in "
                + PathOrder.nameIn(subjects.kit().root(), parent);
    }

    private Optional<String> problemOf(Path folder, Grader grader, long seed) {
        try (LoadedSubject solution = subjects.load(subjects.find(lab, folder))) {
            GradeReport report = grader.grade(solution, seed, Optional.empty());
            boolean isCorrect = report.verdict() == Verdict.GRADED
                    && report.passed()
                    && report.allFailures().isEmpty();
            return isCorrect ? Optional.empty() : Optional.of(Soak.told(report));
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return Optional.of(
                    why.reason().lines().findFirst().orElse(why.verdict().name()));
        }
    }
}
