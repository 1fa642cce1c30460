package gossipkit.grading.core.process;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.OperatingSystem;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The environment of a process that unpacks, compiles or runs a submission. It is almost empty, because secrets such as
 * the tokens of a build server can be read in /proc even where a sandbox clears them. But a JVM needs a locale to open
 * a path that is not ASCII.
 */
public final class ChildEnvironment {

    /** The locale, the time zone and the line ends of the machine must change nothing that a submission can see. */
    public static final List<String> JVM_FLAGS = List.of(
            "-Dfile.encoding=UTF-8",
            "-Duser.language=en",
            "-Duser.country=",
            "-Duser.script=",
            "-Duser.variant=",
            "-Duser.timezone=UTC",
            "-Dline.separator=\n");

    private static final Set<String> INHERITED =
            Set.of("PATH", "SystemRoot", "SYSTEMROOT", "LOCPATH", "MALLOC_ARENA_MAX");
    private static final String CHARACTER_TYPE = "LC_CTYPE";

    private ChildEnvironment() {}

    /** A program that runs the command in this environment. Throws a {@link GraderFault} if a JVM could not read it. */
    public static Program program(List<String> command) {
        if (OperatingSystem.WINDOWS.isCurrent()) {
            requireReadable(command, Charset.forName(System.getProperty("sun.jnu.encoding")));
        }
        Program program = new Program(command);
        Map<String, String> environment = program.environment();
        environment.keySet().retainAll(INHERITED);
        environment.put(CHARACTER_TYPE, locale());
        return program;
    }

    /** On Windows, Java reads its arguments in the code page of the system. The user's name may have other letters. */
    static void requireReadable(List<String> command, Charset codePage) {
        for (String word : command) {
            if (!codePage.newEncoder().canEncode(word)) {
                throw new GraderFault("Java cannot open " + word.replaceFirst("^-[^=]*=", "")
                        + ": it has letters that the language of this Windows lacks. If it is a temporary folder, set"
                        + " the variable TMP to a folder such as C:\\Temp");
            }
        }
    }

    /** The options by which the sandbox tool bubblewrap clears the environment, but keeps the locale. */
    public static List<String> bubblewrapOptions() {
        return List.of("--clearenv", "--setenv", CHARACTER_TYPE, locale());
    }

    /** The data of the locale C.UTF-8, if this process reads paths as UTF-8. A sandbox can show this one small file. */
    public static Optional<Path> localeFile() {
        if (!StandardCharsets.UTF_8.name().equals(System.getProperty("sun.jnu.encoding"))) {
            return Optional.empty();
        }
        return Stream.of("C.utf8", "C.UTF-8")
                .map(name -> Path.of("/usr/lib/locale", name, CHARACTER_TYPE))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** A locale that encodes paths as this process does. */
    private static String locale() {
        if (localeFile().isPresent()) {
            return "C.UTF-8";
        }
        return Stream.of("LC_ALL", CHARACTER_TYPE, "LANG")
                .map(name -> System.getenv().getOrDefault(name, ""))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("C");
    }
}
