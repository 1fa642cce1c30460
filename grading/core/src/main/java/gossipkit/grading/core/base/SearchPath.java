package gossipkit.grading.core.base;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folders in which the system looks for programs, as the variable {@code PATH} lists them. */
public record SearchPath(String folders) {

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
