package gossipkit.grading.cli;

import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code kit doctor}. */
@Command(
        name = "doctor",
        description = "Show what this machine has for the kit, and how to get what is missing.",
        exitCodeList = {
            "0:nothing that this kit needs is missing",
            "1:something is missing",
            "2:wrong usage",
            "4:the kit itself failed"
        })
final class DoctorCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    DoctorCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        try (IsolatedSubjects sandbox = equipment.isolated().get()) {
            Checkup checkup = new Checkup(equipment.kit(), SearchPath.ofThisProcess(), sandbox.box());
            PrintWriter screen = spec.commandLine().getOut();
            checkup.lines().forEach(screen::println);
            screen.flush();
            return (checkup.isReady() ? ExitStatus.OK : ExitStatus.BELOW).code();
        }
    }
}
