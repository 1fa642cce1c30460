package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Checks for {@code kit verify} that each mutant names a known rule and task, and applies to the reference. */
final class MutantsReview {

    private static final String REQUIREMENT = "each mutant applies to the reference";

    private final Subjects subjects;
    private final KitFolder kit;
    private final Lab lab;

    MutantsReview(Subjects subjects, Lab lab) {
        this.subjects = subjects;
        this.kit = subjects.kit();
        this.lab = lab;
    }

    Finding review(Supplier<List<KnownMutant>> mutantsOfAllLabs, Consumer<String> progress) {
        List<KnownMutant> all;
        try {
            all = mutantsOfAllLabs.get();
        } catch (UsageError unreadable) {
            return Finding.of(REQUIREMENT, "", Flaw.of(kit.diffs(lab).getParent(), List.of(unreadable.error())));
        }
        List<KnownMutant> mutants = KnownMutants.of(lab, all);
        List<Flaw> flaws = new ArrayList<>();
        if (mutants.isEmpty()) {
            LabStandard.of(lab)
                    .unlessOptional(new Flaw(
                            kit.diffs(lab), "write a mutant: " + KitCommand.of("mutants", "--lab", lab, "--new", "ID")))
                    .ifPresent(flaws::add);
        }
        for (KnownMutant mutant : mutants) {
            if (mutant.isPublishedSolution()) {
                continue;
            }
            progress.accept(mutant.argument());
            LabFileText diff = LabFileText.read(kit.diff(mutant));
            flaws.addAll(flawsOfHeader(mutant, diff, all));
            problemOfCode(mutant).ifPresent(what -> flaws.add(diff.flaw(what, "\n@@")));
        }
        return Finding.of(REQUIREMENT, mutants.size() + " mutants", flaws);
    }

    private List<Flaw> flawsOfHeader(KnownMutant mutant, LabFileText diff, List<KnownMutant> all) {
        List<Flaw> flaws = new ArrayList<>();
        all.stream()
                .filter(other -> other.id().equals(mutant.id()) && !other.lab().equals(lab))
                .forEach(other -> flaws.add(diff.flaw("the lab " + other.lab() + " has this id too", "id:")));
        if (mutant.rule().isEmpty()) {
            LabStandard.of(lab)
                    .unlessOptional(diff.flaw("name the rule that it breaks", "\nrule:"))
                    .ifPresent(flaws::add);
        } else if (lab.rule(mutant.rule()).isEmpty()) {
            flaws.add(diff.flaw("lab.yaml has no rule " + mutant.rule(), "\nrule:"));
        }
        if (lab.item(mutant.declared()).isEmpty()) {
            flaws.add(diff.flaw("lab.yaml has no task " + mutant.declared(), "\ndeclared:"));
        }
        return flaws;
    }

    private Optional<String> problemOfCode(KnownMutant mutant) {
        String command = KitCommand.of("mutants", "--lab", lab);
        try {
            SortedMap<String, String> files = subjects.mutants().module().sources(mutant, kit.solution(lab));
            subjects.compileTogether(new SubjectSources(mutant.argument(), lab, files));
            return Optional.empty();
        } catch (UsageError misfit) {
            return Optional.of(misfit.withoutFile() + "; run " + command + " --refresh");
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            String first = why.reason().lines().findFirst().orElse("");
            return Optional.of(first + "; open it with " + command + " --new " + mutant.id());
        } catch (IOException e) {
            throw new GraderFault("the reference of " + lab + " cannot be read: " + e.getMessage(), e);
        }
    }
}
