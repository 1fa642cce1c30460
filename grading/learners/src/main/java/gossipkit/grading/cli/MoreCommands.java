package gossipkit.grading.cli;

import gossipkit.grading.core.course.CourseFolder;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Commands beyond those that learners need. A {@link ServiceLoader} finds them where there are any. */
public interface MoreCommands {

    List<Subcommand> commands(Equipment equipment);

    /** Brings the files of a course into today's form, before anything else reads them. */
    default void migrateCourse(CourseFolder course, Consumer<String> notices) {}

    static void migrateCourses(CourseFolder course, Consumer<String> notices) {
        ServiceLoader.load(MoreCommands.class).forEach(source -> source.migrateCourse(course, notices));
    }

    /** Refuses a course that has a mistake, before that command line runs. Learners never have a course folder. */
    default void checkCourse(Equipment equipment, List<String> arguments) {}

    /** Asks all that there are in this kit. */
    static void checkCourses(Equipment equipment, List<String> arguments) {
        ServiceLoader.load(MoreCommands.class).forEach(source -> source.checkCourse(equipment, arguments));
    }

    /** All that there are in this kit. */
    static Stream<Subcommand> all(Equipment equipment) {
        return ServiceLoader.load(MoreCommands.class).stream()
                .flatMap(source -> source.get().commands(equipment).stream());
    }
}
