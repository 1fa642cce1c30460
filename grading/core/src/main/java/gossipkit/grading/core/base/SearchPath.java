package gossipkit.grading.core.base;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folders in which the system looks for programs, as the variable {@code PATH} lists them. */
public record SearchPath(String folders) {

    /** Ends a message. It names no package manager, since many offer only an old JDK. The launchers say the same. */
    public static final String INSTALL_JDK = "install a JDK, 25 or newer, from https://adoptium.net,"
            + " and set JAVA_HOME to the folder that has its bin folder";

    /** Ends a message. It names no package manager, since most offer only an old Maven. */
    public static final String INSTALL_MAVEN = "install Maven, 3.10 or newer, from"
            + " https://maven.apache.org/download.cgi, and add its bin folder to PATH";

    /** The extensions of programs, which a Windows command omits. */
    private static final List<String> ENDINGS = File.separatorChar == '/' ? List.of("") : List.of(".exe", ".cmd");

    public static SearchPath ofThisProcess() {
        return new SearchPath(System.getenv().getOrDefault("PATH", ""));
    }

    public Optional<Path> find(String program) {
        return Stream.of(folders.split(Pattern.quote(File.pathSeparator)))
                .flatMap(folder -> ENDINGS.stream().map(ending -> new File(folder, program + ending)))
                .filter(file -> file.isFile() && file.canExecute())
                .map(File::toPath)
                .findFirst();
    }

    public boolean has(String program) {
        return find(program).isPresent();
    }

    /** The command that installs those packages, if the system has a package manager that the kit knows. */
    public Optional<String> installCommand(List<String> packages) {
        return Stream.of("apt-get install", "dnf install", "zypper install", "pacman -S", "apk add", "brew install")
                .filter(command -> has(command.split(" ")[0]))
                .findFirst()
                .map(command -> command + " " + String.join(" ", packages));
    }
}
