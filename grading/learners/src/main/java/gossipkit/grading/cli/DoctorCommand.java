package gossipkit.grading.cli;

import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import picocli.CommandLine.Command;

/** {@code kit doctor}: checks that this machine has the tools that the kit needs. */
@Command(
        name = "doctor",
        description = "Show what this machine has for the kit, and how to get what is missing.",
        exitCodeList = {
            "0:nothing that this kit needs is missing",
            "1:something is missing",
            "2:wrong usage",
            "4:the kit itself failed"
        })
final class DoctorCommand extends Subcommand {

    @Override
    protected ExitStatus execute() {
        try (IsolatedSubjects sandbox = equipment.isolated().get()) {
            MachineCheckup checkup = new MachineCheckup(equipment.kit(), SearchPath.ofThisProcess(), sandbox.box());
            checkup.lines().forEach(terminal::println);
            return checkup.isReady() ? ExitStatus.OK : ExitStatus.BELOW;
        }
    }
}
