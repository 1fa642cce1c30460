package gossipkit.grading.cli;

import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Commands beyond those that learners need. A {@link ServiceLoader} finds them where there are any. */
public interface MoreCommands {

    List<Subcommand> commands(Equipment equipment);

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
