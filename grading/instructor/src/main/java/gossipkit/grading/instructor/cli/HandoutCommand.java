package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.publish.Handout;
import gossipkit.grading.instructor.publish.KitSecrets;
import gossipkit.grading.instructor.publish.Secrets;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit handout}. */
@Command(
        name = "handout",
        description = {
            "Write the repository for learners: exercise, checks and the built grader, without the solution.",
            "It is a git repository with one commit. The same kit always gives the same commit."
        },
        exitCodeListHeading = "Exit status:%n",
        exitCodeList = {
            "0:written",
            "2:wrong usage, or it would reveal part of the solution",
            "4:the grader itself failed"
        })
final class HandoutCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "A new or empty folder.")
    private Path folder;

    @Option(
            names = "--lab",
            paramLabel = "LAB",
            split = ",",
            description = "Labs to hand out, separated by commas, or all. Default: " + Labs.FLAGSHIP + ".")
    private List<String> names = List.of(Labs.FLAGSHIP);

    HandoutCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        KitFolder kit = equipment.kit();
        List<Lab> labs = labs();
        Handout handout = new Handout(kit.root(), labs, () -> secrets(kit));
        labs.forEach(this::requireStarter);
        show(handout.write(folder));
        return ExitStatus.OK.code();
    }

    private List<Lab> labs() {
        return names.equals(List.of("all"))
                ? Labs.all()
                : names.stream().distinct().map(Labs::of).toList();
    }

    private Secrets.Search secrets(KitFolder kit) {
        return KitSecrets.of(kit, equipment.mutants().get(), equipment.checks()).search();
    }

    /** Whoever tries the exercise in this kit must not hand out the answer. */
    private void requireStarter(Lab lab) {
        try (ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), "checks of the starter");
                LoadedSubject exercise = equipment
                        .loader()
                        .load(equipment.subjects().starter(lab).sources())) {
            GradeReport report = equipment.outcomes(lab).grade(exercise, 1, Optional.empty(), progress);
            if (report.verdict() != Verdict.GRADED || !report.score().equals(Points.ZERO)) {
                throw noStarter(lab, "it gets " + report.score() + " points");
            }
            if (!report.bonusItems().isEmpty() || report.bonusProblem().isPresent()) {
                throw noStarter(lab, "its bonus has been begun");
            }
        } catch (Ungradable why) {
            throw noStarter(lab, why.reason());
        }
    }

    private static UsageError noStarter(Lab lab, String why) {
        return new UsageError("no handout written: " + Subject.Starter.argumentFor(lab)
                + " is not the unchanged starter. Restore the starter first: " + why);
    }

    private void show(Handout.Written written) {
        PrintWriter screen = spec.commandLine().getOut();
        screen.println("handout: " + folder + ", " + written.files() + " files");
        screen.println(written.commit()
                .map(commit -> "commit: " + commit)
                .orElse("no commit: git is not installed, so this is a plain folder and not a repository"));
        screen.flush();
    }
}
