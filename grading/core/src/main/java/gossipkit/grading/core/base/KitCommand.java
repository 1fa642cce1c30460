package gossipkit.grading.core.base;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a command line of the kit for the user's shell. Every message that names a command uses this class.
 *
 * @param launcher the kit's launch script, as it is typed
 */
public record KitCommand(String launcher, Shell shell) {

    /** The launcher's path from the root of a checkout or a handout. */
    public static final String SCRIPT = "grading/kit";

    /** The system property with the folder that the user has named after {@code --course}. */
    public static final String COURSE = "gossipkit.courseOption";

    /** The form for generated files. They are read on other machines, so it must not depend on this one. */
    public static final KitCommand IN_FILES = new KitCommand(SCRIPT, Shell.POSIX);

    /** The form for the terminal. The launcher reports the user's shell and, in the zip, the path that was typed. */
    public static final KitCommand ON_TERMINAL = started(
                    System.getProperty("gossipkit.command", SCRIPT), Shell.ofUser())
            .withCourse(System.getProperty(COURSE));

    /** A handout's Maven wrapper, for the terminal. */
    public static final KitCommand MAVEN_WRAPPER = started("./mvnw", Shell.ofUser());

    public static KitCommand started(String path, Shell shell) {
        return new KitCommand(shell.program(path), shell);
    }

    /** The same kit with {@code --course}, unless the folder is null. */
    public KitCommand withCourse(String folder) {
        return folder == null ? this : new KitCommand(line("--course", folder), shell);
    }

    /** The command with these arguments, for a message on the terminal. */
    public static String of(Object... arguments) {
        return ON_TERMINAL.line(arguments);
    }

    /** The command with these arguments, each quoted if the shell needs that. */
    public String line(Object... arguments) {
        return Stream.concat(Stream.of(launcher), Stream.of(arguments).map(word -> shell.word(word.toString())))
                .collect(Collectors.joining(" "));
    }
}
