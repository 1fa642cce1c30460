package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.CourseSummary;
import gossipkit.grading.instructor.guard.CourseGuard;
import gossipkit.grading.instructor.guard.KitGuard;
import gossipkit.grading.instructor.guard.ReferenceGuard;
import gossipkit.grading.instructor.publish.Handout;
import gossipkit.grading.instructor.publish.HandoutForm;
import gossipkit.grading.instructor.publish.HandoutRepository;
import gossipkit.grading.instructor.publish.HandoutUpdate;
import gossipkit.grading.instructor.publish.KitSecrets;
import gossipkit.grading.instructor.publish.Secrets;
import gossipkit.grading.mutation.GradedMutants;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit handout}. */
@Command(
        name = "handout",
        description = {
            "Write the repository for learners: exercise, checks and the built grader, without the solution.",
            "It is a git repository with one commit. The same kit and JDK always give the same commit.",
            "With --update, add a commit to an earlier handout, which learners get with git pull."
        },
        exitCodeList = {
            "0:written",
            "2:wrong usage, the reference fails a check, or it would reveal part of the solution",
            "4:the grader itself failed"
        })
final class HandoutCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", description = "A new or empty folder; with --update, a handout.")
    private Path folder;

    @Option(
            names = "--lab",
            paramLabel = "LAB",
            split = ",",
            description = "Labs to hand out, separated by commas, or all. Default: " + Labs.FLAGSHIP
                    + ", or the course's only lab. With --update: labs to add.")
    private List<String> names = List.of();

    @Option(
            names = "--update",
            description = "Commit this kit on top of the handout in DIR. Files that learners edit stay as they are.")
    private boolean update;

    @Override
    protected ExitStatus execute() {
        if (update) {
            update();
        } else {
            write();
        }
        return ExitStatus.OK;
    }

    private void write() {
        List<Lab> labs = names.isEmpty() ? List.of(defaultLab()) : namedLabs();
        Handout handout = handout(labs);
        labs.forEach(this::requireStarter);
        requireSoundChecks(labs);
        Handout.Written written = handout.write(folder);
        recordStarters(labs);
        written.commit().ifPresent(_ -> noteInCourse());
        handout.notes().forEach(terminal::println);
        terminal.println("handout: " + folder + ", " + written.files() + " files");
        terminal.println(written.commit()
                .map(commit -> "commit: " + commit)
                .orElse("no commit: git is not installed, so this is a plain folder and not a repository"));
    }

    private void update() {
        HandoutGuard.requireKeptOutside(equipment.kit().root());
        HandoutRepository earlier = new HandoutRepository(folder);
        if (earlier.hasCourse() && ActiveCourse.folder().isEmpty()) {
            throw new UsageError(folder + " was not updated: it has the settings of a course, which it would lose."
                    + " Add --course DIR");
        }
        List<Lab> added = namedLabs().stream()
                .filter(lab -> !earlier.labs().contains(lab))
                .toList();
        List<Lab> labs = Stream.concat(earlier.labs().stream(), added.stream()).toList();
        Handout handout = handout(labs);
        added.forEach(this::requireStarter);
        requireSoundChecks(labs);
        HandoutUpdate.Result done = handout.update(earlier);
        recordStarters(added);
        if (earlier.isBegunByKit()) {
            noteInCourse();
        }
        handout.notes().forEach(terminal::println);
        String changed = done.changed() + (done.changed() == 1 ? " file changed" : " files changed");
        terminal.println("handout: " + folder + ", " + (done.commit().isPresent() ? changed : "already up to date"));
        terminal.println("labs: "
                + labs.stream()
                        .map(lab -> lab + (added.contains(lab) ? " (new)" : ""))
                        .collect(Collectors.joining(", ")));
        done.kept().forEach(path -> terminal.println("not updated, because learners edit it: " + path));
        done.commit().ifPresent(commit -> {
            terminal.println("commit: " + commit);
            terminal.println("Next: git push there. Learners get the update with git pull --no-rebase.");
        });
    }

    /** A batch tells the instructor's commits from the learners' by the handout's repository. */
    private void noteInCourse() {
        ActiveCourse.folder().ifPresent(course -> course.addHandout(folder));
    }

    private void recordStarters(List<Lab> labs) {
        labs.forEach(lab -> StarterCode.recordHandout(equipment.kit(), lab));
    }

    /** Learners would otherwise work against checks that correct code fails. */
    private void requireSoundChecks(List<Lab> labs) {
        KitGuard.requireUnedited(equipment.kit(), labs);
        Seed seed = Seed.of(new Options.OpenSeed().value());
        labs.forEach(lab -> new ReferenceGuard(equipment, terminal, lab, seed).require(/* insideGrader= */ true));
    }

    private Handout handout(List<Lab> labs) {
        for (Lab lab : labs) {
            new CourseSummary(lab).consequences().forEach(note -> terminal.println("note on " + lab + ": " + note));
            new GradedMutants(equipment.kit(), lab)
                    .warning()
                    .ifPresent(note -> terminal.println("note on " + lab + ": " + note));
        }
        KitFolder kit = equipment.kit();
        return new Handout(kit.root(), labs, () -> secrets(kit));
    }

    /** Learners must not get a lab that the course does not teach. */
    private static Lab defaultLab() {
        List<String> taught = Labs.namesOfCourse();
        if (taught.isEmpty() || taught.contains(Labs.FLAGSHIP)) {
            return Labs.flagship();
        }
        if (taught.size() > 1) {
            throw new UsageError(
                    "which labs is the handout for? Add --lab with one or more of " + String.join(", ", taught));
        }
        return Labs.of(taught.getFirst());
    }

    private List<Lab> namedLabs() {
        return names.equals(List.of("all"))
                ? Labs.all()
                : names.stream().distinct().map(Labs::of).toList();
    }

    private Secrets.Search secrets(KitFolder kit) {
        return KitSecrets.of(kit, equipment.mutants().get(), equipment.checks()).search();
    }

    /** Whoever tries the exercise in this kit must not hand out the answer. */
    private void requireStarter(Lab lab) {
        if (lab.isTestsOnly()) {
            CourseGuard.requireMutants(equipment.kit(), lab);
            return;
        }
        try (ProgressLine progress = terminal.progress("checks of the starter");
                LoadedSubject exercise = equipment
                        .loader()
                        .load(equipment.subjects().starter(lab).sources())) {
            GradeReport report = equipment.outcomes(lab).grade(exercise, 1, Optional.empty(), progress);
            Optional<String> problem = HandoutForm.of(lab).problemOfStarter(report);
            if (problem.isPresent()) {
                throw noStarter(lab, problem.get());
            }
            if (!report.score().equals(Points.ZERO)) {
                terminal.println("note on " + lab + ": the starter already gets " + report.score() + " points");
            }
            if (!report.bonusItems().isEmpty() || report.bonusProblem().isPresent()) {
                throw noStarter(lab, "its bonus has been begun");
            }
        } catch (Ungradable why) {
            if (!HandoutForm.of(lab).accepts(why)) {
                throw noStarter(lab, why.reason());
            }
        }
    }

    private static UsageError noStarter(Lab lab, String why) {
        return new UsageError("no handout written: " + Subject.Starter.argumentFor(lab)
                + " is not the unchanged starter. Restore the starter first: " + why);
    }
}
