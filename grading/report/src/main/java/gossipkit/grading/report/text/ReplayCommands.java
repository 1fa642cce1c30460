package gossipkit.grading.report.text;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.result.CheckReport;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The commands with which the readers of a report repeat a failing run. A handout contains its course and refuses
 * {@code --course}, but any other kit needs that option.
 *
 * @param kit how the reader calls the kit
 * @param subject how the reader names the graded code
 * @param ofInstructor the commands for the instructor, if the reader is a learner whose commands need a handout
 */
public record ReplayCommands(KitCommand kit, String subject, Optional<ReplayCommands> ofInstructor) {

    public ReplayCommands(KitCommand kit, String subject) {
        this(kit, subject, Optional.empty());
    }

    /** For a learner who works in a handout. */
    public static ReplayCommands inHandout(String subject) {
        return new ReplayCommands(KitCommand.IN_FILES, subject);
    }

    /** For the user who has started this process, and has named the subject in that way. */
    public static ReplayCommands ofUser(String subject) {
        KitCommand kit = course().map(PathOrder::withSlashes)
                .map(KitCommand.IN_FILES::withCourse)
                .orElse(KitCommand.IN_FILES);
        return new ReplayCommands(kit, subject);
    }

    /**
     * For the author of a submission, and also for the instructor if that needs {@code --course}.
     *
     * @param subject how the author names the code in a handout
     * @param place where the instructor has the submission; empty if it has no file or folder of its own
     */
    public static ReplayCommands ofSubmission(String subject, Optional<Path> place) {
        return ofSubmission(subject, place, "SUBMISSION");
    }

    /** @param placeholder stands for a place that is unknown, or that only an absolute path names */
    public static ReplayCommands ofSubmission(String subject, Optional<Path> place, String placeholder) {
        Optional<ReplayCommands> ofInstructor = course().map(course -> new ReplayCommands(
                KitCommand.IN_FILES.withCourse(relative(course).orElse("COURSE")),
                place.flatMap(ReplayCommands::relative).orElse(placeholder)));
        return new ReplayCommands(KitCommand.IN_FILES, subject, ofInstructor);
    }

    /** The course's folder, as the user has typed it after {@code --course} if possible. */
    private static Optional<Path> course() {
        return ActiveCourse.folder()
                .map(folder -> Path.of(
                        System.getProperty(KitCommand.COURSE, folder.root().toString())));
    }

    /** Learners read these paths, so none may show where the instructor's files are on the machine. */
    private static Optional<String> relative(Path path) {
        return Optional.of(path).filter(any -> path.getRoot() == null).map(PathOrder::withSlashes);
    }

    /** The reader's command; empty if the check has no token. */
    public Optional<String> forReader(CheckReport check) {
        return check.replayCommand(kit, subject);
    }

    /** The instructor's command; empty if the check has no token, or the report needs no second command. */
    public Optional<String> forInstructor(CheckReport check) {
        return ofInstructor.flatMap(commands -> commands.forReader(check));
    }
}
