package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The kit in another JVM, as unlike this one as a user's may be: with another language, time zone, encoding, hash codes
 * and number of cores. What depends on hash order or on defaults shows there, and not in a second run in one JVM.
 */
final class SecondJvm {

    private static final List<String> ELSEWHERE = List.of(
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Duser.timezone=Asia/Kathmandu",
            "-Dfile.encoding=ISO-8859-1",
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=3",
            "-XX:ActiveProcessorCount=1");

    private SecondJvm() {}

    /**
     * What a command writes to its {@code --out} there, by the files' names.
     *
     * @throws GraderFault if it cannot be run
     */
    static Map<String, byte[]> files(String... arguments) {
        try (TemporaryFolder out = TemporaryFolder.create("verify")) {
            List<String> all = new ArrayList<>(List.of(arguments));
            all.addAll(List.of("--out", out.path().toString()));
            List<String> flags = new ArrayList<>(ELSEWHERE);
            // Replay commands name the course as the user has typed it.
            flags.addAll(InheritedSettings.flagsOf(KitCommand.COURSE).toList());
            new Program(KitProcess.command(flags, all)).showingErrors().run();
            return CodeSources.contents(out.path(), path -> true);
        } catch (IOException e) {
            throw new GraderFault("the second JVM cannot be heard: " + e.getMessage(), e);
        }
    }
}
