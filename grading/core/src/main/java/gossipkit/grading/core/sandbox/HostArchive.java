package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.ClassArchives;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The archive of loaded classes for the host of submissions. It has the JDK and the {@link HostJar}, and nothing of the
 * checks or of any subject. No submission can write to it.
 */
public final class HostArchive {

    static final String JAR = "host.jar";
    public static final String FILE = "host.jsa";

    /** How a list of loaded classes names those of the subject, in a class loader of its own. */
    private static final Pattern OF_SUBJECT = Pattern.compile("gossipkit/(exercise|solution)/| source: ");

    private HostArchive() {}

    /**
     * Writes it, with its jar. The archive knows the jar by its size, its time, and its path from the working folder.
     *
     * @param subject of the kit's own: it runs without a sandbox
     * @param training calls it
     * @throws IOException if this Java cannot
     */
    public static void write(Path folder, CompiledSubject subject, Consumer<LoadedSubject> training)
            throws IOException, InterruptedException {
        HostJar.write(folder.resolve(JAR));
        Path loaded = folder.resolve("host.classes");
        List<String> host = new ArrayList<>(Jvm.host(Boxes.plain(), folder.resolve(JAR)));
        host.add(1, "-XX:DumpLoadedClassList=" + loaded);
        try (RemoteInstances instances = new RemoteInstances(
                Hosts.startedBy(host), subject, subject.lab().exercise(), new Budget())) {
            training.accept(new LoadedSubject(subject.name(), subject.lab(), instances));
        }
        Files.write(
                loaded,
                Files.readAllLines(loaded).stream()
                        .filter(OF_SUBJECT.asPredicate().negate())
                        .toList());
        ClassArchives.java(
                folder,
                JAR,
                Stream.of("-Xshare:dump", "-XX:SharedClassListFile=" + loaded, "-XX:SharedArchiveFile=" + FILE));
        Files.delete(loaded);
    }

    /** Puts the host's jar into a folder, with its archive if there is one. */
    static void install(Path folder) throws IOException {
        Optional<Path> archives = ClassArchives.folder().filter(place -> Files.exists(place.resolve(FILE)));
        // The jar of the archive lacks the vocabularies of a course's own labs.
        if (archives.isEmpty() || Labs.all().stream().map(Lab::id).anyMatch(ActiveCourse::owns)) {
            HostJar.write(folder.resolve(JAR));
            return;
        }
        for (String file : List.of(JAR, FILE)) {
            Files.copy(archives.get().resolve(file), folder.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }
}
