package gossipkit.grading.instructor.guard;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Terminal;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.engine.UnjudgedRuleFinder;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.ReferenceCheck;
import gossipkit.grading.core.grade.ReferenceCheck.Loss;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.FailureRecord;
import gossipkit.grading.mutation.MutantRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stops a command if the lab's reference fails a check with the given seed, or cannot be graded. The reference is
 * graded only if a course imports, writes or extends the lab, or if the lab differs from its {@link FailureRecord}.
 */
public final class ReferenceGuard {
    private static final int FAILURES_SHOWN_MAX = 5;

    private final Equipment equipment;
    private final Terminal terminal;
    private final Lab lab;
    private final Seed seed;

    public ReferenceGuard(Equipment equipment, Terminal terminal, Lab lab, Seed seed) {
        this.equipment = equipment;
        this.terminal = terminal;
        this.lab = lab;
        this.seed = seed;
    }

    /**
     * Grades the reference if needed. It is trusted, so this also works on a machine that has no sandbox.
     *
     * @param insideGrader whether submissions will run without a process of their own
     * @throws UsageError if the reference fails; the message names the checks. Also if this machine lacks it
     */
    public void require(boolean insideGrader) {
        // In a tests-only lab, the checks are not graded.
        if (lab.isTestsOnly() || !isChangedByCourse() && !differsFromRecord()) {
            return;
        }
        addedRules().requireChecks();
        List<Loss> losses = referenceLosses(insideGrader);
        if (!losses.isEmpty()) {
            throw new UsageError(failureMessage(losses) + ". Then run the command again");
        }
    }

    private boolean isChangedByCourse() {
        return ActiveCourse.sourceHash(lab.id(), true).isPresent()
                || ActiveCourse.changesReference(lab.id())
                || !lab.addedRules().isEmpty();
    }

    private AddedRuleGuard addedRules() {
        return new AddedRuleGuard(equipment.kit(), equipment.checks().apply(lab));
    }

    private List<Loss> referenceLosses(boolean insideGrader) {
        SubjectSources reference = reference();
        if (insideGrader) {
            return gradeReference(reference, equipment.loader(), Isolation.NONE);
        }
        try (IsolatedSubjects sandbox = equipment.isolated().get()) {
            return gradeReference(reference, sandbox::loadUnguarded, sandbox.isolation());
        }
    }

    /**
     * Whether the lab has changed since its record was written. Each mutant's checksum covers the checks, lab.yaml and
     * the reference, so one match is enough. Only a bonus mutant covers all files of the reference.
     */
    private boolean differsFromRecord() {
        Lab whole = Labs.whole(lab.id());
        Grader grader = new Grader(CheckCatalogue.of(whole), SuiteSettings.outcomesOnly());
        MutantRun run = new MutantRun(equipment.subjects(), grader, FailureRecord.SEED, 1);
        try {
            FailureRecord record = new FailureRecord(equipment.kit().failures(whole), run);
            return KnownMutants.of(lab, equipment.subjects().mutants().list()).stream()
                    .filter(mutant -> mutant.bonus() || whole.bonus().isEmpty())
                    .noneMatch(mutant -> record.find(mutant).isPresent());
        } catch (UsageError | GraderFault noMutantFits) {
            return !equipment.kit().isLearners();
        }
    }

    private List<Loss> gradeReference(SubjectSources reference, SubjectLoader loader, Isolation isolation) {
        CheckCatalogue checks = equipment.checks().apply(lab);
        ReferenceCheck check = ReferenceCheck.of(reference, checks, isolation.box());
        UnjudgedRuleFinder unjudged = new UnjudgedRuleFinder(lab);
        List<Loss> losses = check.losses(seed, () -> {
            try (ProgressLine progress = terminal.progress("checks of the reference")) {
                List<Loss> found = unjudged.watch(
                        () -> ReferenceCheck.grade(() -> loader.load(reference), checks, seed, progress));
                if (found.isEmpty()) {
                    addedRules().requirePublishedSolutionToFail(loader, seed);
                }
                return found;
            }
        });
        if (!unjudged.problems().isEmpty()) {
            check.forget(seed);
            unjudged.problems().forEach(problem -> terminal.notice("warning: " + problem));
        }
        return losses;
    }

    private SubjectSources reference() {
        Path folder = equipment.kit().solution(lab);
        if (!Files.isDirectory(folder)) {
            throw untried("there is no folder " + folder);
        }
        try {
            return equipment.subjects().reference(lab).sources();
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            throw untried(why.reason());
        }
    }

    private UsageError untried(String reason) {
        return new UsageError("nothing was written, because the checks of " + lab
                + " must first be tried on its reference. Restore that: " + reason);
    }

    private String failureMessage(List<Loss> losses) {
        String shown = losses.stream()
                .limit(FAILURES_SHOWN_MAX)
                .map(loss -> "  " + loss.text().replace("\n", "\n    ") + "\n")
                .collect(Collectors.joining());
        int more = losses.size() - FAILURES_SHOWN_MAX;
        return "the reference of " + lab + " fails as a submission, with "
                + (ActiveCourse.folder().isPresent() ? "this course and " : "")
                + (seed.hidden() ? "the hidden seed" : "seed " + seed) + ", so nothing was written:\n"
                + shown
                + (more > 0 ? "  and " + more + " more\n" : "")
                + remedy(losses);
    }

    /** How a test can fail although nobody has edited it. */
    private String hintsOn(List<CheckInfo> failed) {
        StringBuilder hints = new StringBuilder();
        if (failed.stream().anyMatch(check -> check.testName().engine().equals("junit-jupiter"))) {
            hints.append(
                    "If a test passes with JUnit 5, see \"Tests for JUnit 5\" in grading/docs/IMPORTED-LABS.md.\n");
        }
        if (failed.stream().anyMatch(check -> lab.weights().rows(check.id()).isPresent())) {
            hints.append("If only the number of rows is wrong, correct it under byRow.\n");
        }
        return hints.toString();
    }

    private String remedyForChangedLab(List<CheckInfo> failed) {
        String folder = "the course's folder reference/" + lab;
        if (!ActiveCourse.changesReference(lab.id())) {
            return "Copy the files that the added rule changes from "
                    + equipment.kit().solution(lab) + " into " + folder + ", and edit them there";
        }
        List<String> builtIn =
                failed.stream().filter(CheckInfo::isBuiltIn).map(CheckInfo::id).toList();
        if (builtIn.isEmpty()) {
            return "Correct the files in " + folder + (failed.isEmpty() ? "" : ", or your check");
        }
        return "Correct the files in " + folder + ". If an added rule contradicts these checks of the kit, drop them in"
                + " course.yaml with \"dropChecks: "
                + Stream.concat(lab.terms().droppedChecks().stream(), builtIn.stream())
                        .toList() + "\"";
    }

    private String remedy(List<Loss> losses) {
        KitFolder kit = equipment.kit();
        CheckCatalogue checks = equipment.checks().apply(lab);
        List<CheckInfo> failed = losses.stream()
                .flatMap(loss -> loss.check().flatMap(checks::check).stream())
                .toList();
        if (ActiveCourse.owns(lab.id())) {
            return hintsOn(failed) + "Correct the check, the reference or " + kit.card(lab);
        }
        if (ActiveCourse.changesReference(lab.id()) || failed.stream().anyMatch(CheckInfo::isAboutAddedRule)) {
            return remedyForChangedLab(failed);
        }
        List<String> remedies = new ArrayList<>();
        List<CheckInfo> added =
                failed.stream().filter(check -> ActiveCourse.has(check.type())).toList();
        if (!added.isEmpty()) {
            remedies.add(added.stream()
                    .map(check -> (check.hidden() ? "checks/" : "visible-checks/") + lab)
                    .distinct()
                    .collect(Collectors.joining(" or ", "Correct or remove the check in the course's folder ", "")));
        }
        if (differsFromRecord()) {
            remedies.add(
                    kit.isInstalled()
                            ? "The kit's files of this lab have changed: unpack the zip again"
                            : "Correct the check, the reference in " + kit.solution(lab) + ", or " + kit.card(lab));
        } else if (added.size() < losses.size()) {
            remedies.add("For a check of the kit, choose another seed, or list it under dropChecks in course.yaml");
        }
        return String.join(". ", remedies);
    }
}
