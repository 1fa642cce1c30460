package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.MoreCommands;
import gossipkit.grading.instructor.compat.BenchCommand;
import java.util.List;

/** The commands for instructors and graders. A new one is one more line here. */
public final class InstructorCommands implements MoreCommands {

    @Override
    public List<Object> commands(Equipment equipment) {
        return List.of(
                new BatchCommand(equipment),
                new CompareCommand(),
                new VivaCommand(equipment),
                new HuntCommand(equipment),
                new ReportCommand(equipment),
                new LabCommand(equipment),
                new MutantsCommand(equipment),
                new GradeTestsCommand(equipment),
                new VerifyCommand(equipment),
                new HandoutCommand(equipment),
                new PackageCommand(equipment),
                new PackCommand(equipment),
                new HiddenSeedCommand(),
                new SoakCommand(equipment),
                new PitCommand(equipment),
                new BenchCommand(equipment.kit()),
                new WorkerCommand(),
                new BatchWorkerCommand(equipment));
    }
}
