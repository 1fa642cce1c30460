package gossipkit.grading.core.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Archives of loaded classes, from which a JVM starts faster: the AOT cache.
 * {@code grading/kit} has them made, checks them before each use, and names their folder.
 */
public final class ClassArchives {

    /** The system property that names their folder. */
    public static final String FOLDER = "gossipkit.archives";

    private static final String OF_KIT = "kit.aot";

    private ClassArchives() {}

    /** Their folder, if this process was started with some. */
    public static Optional<Path> folder() {
        return Optional.ofNullable(System.getProperty(FOLDER)).map(Path::of);
    }

    /**
     * For another JVM with the class path of this one. If the archive does not fit, it starts without, and says
     * nothing.
     */
    public static List<String> flags() {
        return folder().filter(folder -> Files.exists(folder.resolve(OF_KIT)))
                .map(folder -> List.of(
                        "-D" + FOLDER + "=" + folder,
                        archiveOfKit(folder),
                        "-Xlog:disable",
                        // At another address, each process would patch the archive, and so need a copy of its own.
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:ArchiveRelocationMode=0"))
                .orElse(List.of());
    }

    private static String archiveOfKit(Path folder) {
        return "-XX:AOTCache=" + folder.resolve(OF_KIT);
    }

    /**
     * Writes the archive for the class path of this process.
     *
     * @param training flags, main class and arguments of a run that loads what is to be in it
     * @throws IOException if this Java cannot
     */
    public static void write(Path folder, List<String> training) throws IOException, InterruptedException {
        Path loaded = folder.resolve("kit.classes");
        String classPath = System.getProperty("java.class.path");
        List<String> recording = List.of("-XX:AOTMode=record", "-XX:AOTConfiguration=" + loaded);
        List<String> writing = List.of("-XX:AOTMode=create", "-XX:AOTConfiguration=" + loaded);
        java(folder, classPath, Stream.concat(recording.stream(), training.stream()));
        java(folder, classPath, Stream.concat(writing.stream(), Stream.of(archiveOfKit(folder))));
        Files.delete(loaded);
    }

    /**
     * Runs this Java in that folder.
     *
     * @throws IOException if it fails
     */
    public static void java(Path folder, String classPath, Stream<String> arguments)
            throws IOException, InterruptedException {
        List<String> command = ThisJava.command();
        command.addAll(List.of("-cp", classPath));
        arguments.forEach(command::add);
        int status = new ProcessBuilder(command)
                .directory(folder.toFile())
                .inheritIO()
                .start()
                .waitFor();
        if (status != 0) {
            throw new IOException("java ended with exit code " + status);
        }
    }
}
