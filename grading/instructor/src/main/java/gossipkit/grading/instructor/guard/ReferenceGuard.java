package gossipkit.grading.instructor.guard;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Terminal;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.ReferenceCheck;
import gossipkit.grading.core.engine.ReferenceCheck.Loss;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Refuses a lab that a course imports, writes or adds checks to, if its reference loses anything with that seed. */
public final class ReferenceGuard {
    private static final int LOSSES_SHOWN_MAX = 5;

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
     * The reference is trusted, so this also works on a machine that has no sandbox for submissions.
     *
     * @param insideGrader whether submissions will run without a process of their own
     * @throws UsageError that names the checks
     */
    public void require(boolean insideGrader) {
        if (ActiveCourse.sourceHash(lab.id(), true).isEmpty()) {
            return;
        }
        reference().ifPresent(reference -> {
            if (insideGrader) {
                require(reference, equipment.loader(), Isolation.NONE);
            } else {
                try (IsolatedSubjects sandbox = equipment.isolated().get()) {
                    require(reference, sandbox::loadUnguarded, sandbox.isolation());
                }
            }
        });
    }

    private void require(SubjectSources reference, SubjectLoader loader, Isolation isolation) {
        CheckCatalogue checks = equipment.checks().apply(lab);
        List<Loss> losses = ReferenceCheck.of(reference, checks, isolation.box())
                .losses(seed, () -> {
                    try (ProgressLine progress = terminal.progress("checks of the reference")) {
                        return ReferenceCheck.grade(() -> loader.load(reference), checks, seed, progress);
                    }
                });
        if (!losses.isEmpty()) {
            throw refusal(losses);
        }
    }

    /** Assistants may have a course without the reference, and a queue's workers may have a newer JDK. */
    private Optional<SubjectSources> reference() {
        Path folder = equipment.kit().solution(lab);
        if (!lab.java().isAvailable()) {
            return skip("that needs JDK " + lab.java().number() + " or newer");
        }
        if (!Files.isDirectory(folder)) {
            return skip("there is no folder " + folder);
        }
        try {
            return Optional.of(equipment.subjects().reference(lab).sources());
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return skip(why.reason());
        }
    }

    private Optional<SubjectSources> skip(String reason) {
        terminal.notice("warning: the checks of " + lab + " were not tried on its reference: " + reason);
        return Optional.empty();
    }

    private UsageError refusal(List<Loss> losses) {
        String shown = losses.stream()
                .limit(LOSSES_SHOWN_MAX)
                .map(loss -> "  " + loss.text().replace("\n", "\n    ") + "\n")
                .collect(Collectors.joining());
        int more = losses.size() - LOSSES_SHOWN_MAX;
        return new UsageError("the reference of " + lab + " fails as a submission, with this course and "
                + (seed.hidden() ? "the hidden seed" : "seed " + seed) + ", so nothing was written:\n"
                + shown
                + (more > 0 ? "  and " + more + " more\n" : "")
                + (ActiveCourse.owns(lab.id())
                        ? "Correct the check, the reference or "
                                + equipment.kit().card(lab)
                        : "Correct or remove the check in the course's folder checks/" + lab
                                + ". If it is a check of the kit, choose another seed,"
                                + " or list it under dropChecks in course.yaml")
                + ". Then run the command again");
    }
}
