package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.endtoend.install.Machine;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs command lines in a folder, and returns their output. A course changes the class path, so each is a process. */
public record WorkingFolder(Path path) {

    /** One for all tests of this JVM, since the class archive of a sandbox takes seconds to write. */
    public static final Path CACHE = TemporaryFolder.untilExit("cache");

    /** The cards in the folder {@code cards} take the place of the kit's own. */
    public String kit(int exitCode, String line) throws Exception {
        List<String> command = KitProcess.command(List.of(), List.of(line.split(" ")));
        int classPath = command.indexOf("-cp") + 1;
        command.set(
                classPath,
                Files.createDirectories(path.resolve("cards")) + File.pathSeparator + command.get(classPath));
        return run(exitCode, command);
    }

    public String git(String line) throws Exception {
        return run(0, List.of(("git -c user.name=Ada -c user.email=ada@example.org " + line).split(" ")));
    }

    public String run(int exitCode, List<String> command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).directory(path.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        builder.environment().put("XDG_CACHE_HOME", CACHE.toString());
        return Machine.outputOf(builder, exitCode);
    }
}
