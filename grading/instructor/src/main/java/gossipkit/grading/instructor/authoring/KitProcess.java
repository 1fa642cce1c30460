package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.ClassArchives;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.submission.KitFolder;
import java.util.List;

/** The kit in another process of the same Java. */
public final class KitProcess {

    private KitProcess() {}

    /** The command line of such a process, with those flags for its JVM. */
    public static List<String> command(List<String> flags, List<String> arguments) {
        List<String> command = ThisJava.command();
        command.addAll(ClassArchives.flags());
        command.addAll(flags);
        command.addAll(InheritedSettings.flags(KitFolder.find().root()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "gossipkit.grading.cli.Kit"));
        command.addAll(arguments);
        return command;
    }
}
