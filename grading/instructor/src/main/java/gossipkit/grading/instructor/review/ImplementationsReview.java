package gossipkit.grading.instructor.review;

import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.mutation.Samples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks for {@code kit verify} that a lab's starter, reference and other implementations compile and load. */
final class ImplementationsReview {

    private final Subjects subjects;
    private final KitFolder kit;
    private final Lab lab;

    ImplementationsReview(Subjects subjects, Lab lab) {
        this.subjects = subjects;
        this.kit = subjects.kit();
        this.lab = lab;
    }

    Finding starterAndReference() {
        List<Flaw> flaws = new ArrayList<>(flawsOf(kit.exercise(lab)));
        LabStandard standard = LabStandard.of(lab);
        if (LabKind.of(lab).allowsUngradableStarter() && !flaws.isEmpty()) {
            return Finding.of("the reference compiles", standard.calledType(), flawsOf(kit.solution(lab)));
        }
        flaws.addAll(flawsOf(kit.solution(lab)));
        return Finding.of("starter and reference " + standard.demandOnClasses(), standard.calledType(), flaws);
    }

    /** Checks that all arguments and results of the lab's interface can be sent to and from the sandbox. */
    Finding reviewTransferableTypes() {
        List<Flaw> flaws = new ArrayList<>();
        for (Part part : lab.parts()) {
            Path file = kit.rootOf(lab)
                    .resolve("exercise/src/main/java/" + part.type().getName().replace('.', '/') + ".java");
            part.whatCannotCross().forEach(problem -> flaws.add(new Flaw(file, problem)));
        }
        return Finding.of("all arguments and results can be sent to the sandbox", "their types fit", flaws);
    }

    /** Checks the variants and the trivial (no-effort) implementations; empty if the lab has none and needs none. */
    Optional<Finding> samples() {
        List<Flaw> flaws = new ArrayList<>();
        int count = 0;
        for (Path parent : List.of(kit.variants(lab), kit.trivial(lab))) {
            List<Path> folders = Samples.folders(parent);
            if (folders.isEmpty()) {
                LabStandard.of(lab)
                        .unlessOptional(new Flaw(
                                parent,
                                "it needs at least one folder with a "
                                        + lab.exercise().file()))
                        .ifPresent(flaws::add);
            }
            folders.forEach(folder -> flaws.addAll(flawsOf(folder)));
            count += folders.size();
        }
        String requirement =
                "variants and trivial classes " + LabStandard.of(lab).demandOnClasses();
        return count == 0 && flaws.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.of(requirement, count + " classes", flaws));
    }

    private List<Flaw> flawsOf(Path folder) {
        Path file = folder.resolve(lab.exercise().file());
        if (CourseFolder.files(folder).stream()
                .noneMatch(found -> found.toString().endsWith(".java"))) {
            return List.of(new Flaw(file, "this file is missing; lab.yaml names the class"));
        }
        try (LoadedSubject loaded = subjects.load(subjects.find(lab, folder))) {
            return loaded.bonus().problem().isPresent() ? flawsOfBonus(folder) : List.of();
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return Flaw.of(folder, why.errors()).stream()
                    .map(flaw -> flaw.file().equals(folder) && Files.exists(file) ? new Flaw(file, flaw.text()) : flaw)
                    .toList();
        }
    }

    private List<Flaw> flawsOfBonus(Path folder) {
        try {
            subjects.loadBonus(subjects.compileTogether(subjects.find(lab, folder)))
                    .close();
            return List.of();
        } catch (Ungradable why) {
            return Flaw.of(folder, why.errors());
        }
    }
}
