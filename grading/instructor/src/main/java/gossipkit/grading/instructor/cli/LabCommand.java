package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.LabTemplate;
import gossipkit.grading.instructor.authoring.NewLab;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit lab new}. */
@Command(
        name = "lab",
        description = "Write a new lab: kit lab new NAME.",
        exitCodeListHeading = "Exit status:%n",
        exitCodeList = {"0:written", "2:wrong usage", "4:the grader itself failed"})
final class LabCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    LabCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        throw new UsageError("what about a lab? " + KitCommand.of("lab", "new", "NAME") + " writes one");
    }

    @Command(
            name = "new",
            description = {
                "Write a small, complete lab: two items, a model with histories, a reference, a variant, two mutants,"
                        + " instructions, a debrief and a quiz.",
                "It passes kit verify. Then change one thing at a time: see grading/docs/WRITING-A-LAB.md."
            })
    int write(
            @Parameters(paramLabel = "NAME", description = "One word of small letters.") String name,
            @Option(
                            names = "--class",
                            paramLabel = "CLASS",
                            description = "Name of the class that learners write (default: NameMember).")
                    Optional<String> className,
            @Option(
                            names = "--kind",
                            paramLabel = "KIND",
                            defaultValue = "data",
                            description =
                                    "data (default): the class is a plain object. protocol: it exchanges messages.")
                    String kind) {
        LabTemplate template = LabTemplate.ofKind(kind);
        KitFolder kit = equipment.kit();
        kit.requireCheckout("lab new");
        if (kit.isLearners()) {
            throw new UsageError("this kit has no solution, so it cannot hold a new lab");
        }
        PrintWriter out = spec.commandLine().getOut();
        new NewLab(kit.root(), name, className, template).write().forEach(out::println);
        out.println("\nNext: " + KitCommand.of("verify", "--lab", name) + ", and then grading/docs/WRITING-A-LAB.md");
        out.flush();
        return ExitStatus.OK.code();
    }
}
