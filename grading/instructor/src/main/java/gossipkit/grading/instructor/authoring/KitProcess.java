package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.ClassArchives;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.util.List;

/** The kit in another process of the same Java. */
public final class KitProcess {

    private KitProcess() {}

    /**
     * @param flags for its JVM
     * @param arguments the command line
     * @return the process, whose output is to be read
     * @throws GraderFault if it cannot be started
     */
    static Process start(List<String> flags, List<String> arguments) {
        try {
            Process kit = new ProcessBuilder(command(flags, arguments))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            kit.getOutputStream().close();
            return kit;
        } catch (IOException e) {
            throw new GraderFault("the kit cannot be started once more: " + e.getMessage(), e);
        }
    }

    /** The command line of such a process. */
    public static List<String> command(List<String> flags, List<String> arguments) {
        List<String> command = ThisJava.command();
        command.addAll(ClassArchives.flags());
        command.addAll(flags);
        command.add("-D" + Labs.WHOLE + "=" + Boolean.getBoolean(Labs.WHOLE));
        command.add("-D" + KitFolder.HOME + "=" + KitFolder.find().root());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "gossipkit.grading.cli.Kit"));
        command.addAll(arguments);
        return command;
    }
}
