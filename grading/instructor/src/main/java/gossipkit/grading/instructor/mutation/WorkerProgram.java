package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line of a process that runs mutants. */
final class WorkerProgram {

    private WorkerProgram() {}

    /** The main class gets the temporary folder, and then the arguments. */
    static Program of(Class<?> main, Path temporary, KitFolder kit, String... arguments) {
        List<String> command = new ArrayList<>(ThisJava.command());
        // Thousands of classes are loaded and compiled. A limit among the other options overrides this one.
        command.addAll(1, List.of("-Xmx1g", "-XX:ReservedCodeCacheSize=240m"));
        // Standard output is for answers.
        command.addAll(List.of("-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Djava.io.tmpdir=" + temporary));
        command.addAll(InheritedSettings.flags(kit.root()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName(), temporary.toString()));
        command.addAll(List.of(arguments));
        return new Program(command);
    }
}
