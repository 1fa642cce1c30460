package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.MoreCommands;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.instructor.compat.BenchCommand;
import gossipkit.grading.instructor.review.CourseReview;
import java.util.List;

/** The commands for instructors and graders. A new one is one more line here. */
public final class InstructorCommands implements MoreCommands {

    @Override
    public void checkCourse(Equipment equipment, List<String> arguments) {
        CourseReview review = new CourseReview(ActiveCourse.folder().orElseThrow(), equipment.subjects());
        review.requireChecks();
        // These repair a mutant.
        if (arguments.stream().noneMatch(word -> word.matches("--refresh|--new(=.*)?"))) {
            review.requireMutants();
        }
    }

    @Override
    public List<Object> commands(Equipment equipment) {
        return List.of(
                new CourseCommand(equipment),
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
