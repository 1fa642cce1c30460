package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.process.ChildEnvironment;
import gossipkit.grading.core.sandbox.Box;
import gossipkit.grading.core.sandbox.HostArchive;
import gossipkit.grading.core.sandbox.Jvm;
import gossipkit.grading.core.sandbox.MockitoAgent;
import gossipkit.grading.core.sandbox.TestHostJars;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.ZipFile;

/**
 * The class data sharing (CDS) archive that speeds up the start of an imported lab's test process. It holds classes of
 * the JDK and the jars, and none of any test or subject. Labs with the same jars share one in the user's cache.
 */
final class TestHostArchive {
    /** The JVM accepts an archive only if the size and time of each jar are unchanged. */
    private static final FileTime TIME_OF_JARS = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));

    /** Each archive takes about 20 MB. */
    private static final int CACHED_MAX = 8;

    private final Path jars;
    private final Path file; // the archive that the processes use
    private final Path cached; // its copy in the user's cache

    /** If the cache has an archive for these jars, copies it next to their folder. */
    TestHostArchive(Path jars, Path cache) throws IOException {
        this.jars = jars;
        this.file = jars.resolveSibling(HostArchive.FILE);
        Sha256 hash = new Sha256().addPart(ThisJava.home() + " " + Runtime.version());

        for (Path jar : TestHostJars.in(jars)) {
            Files.setLastModifiedTime(jar, TIME_OF_JARS);
            hash.addPart(jar.getFileName() + " " + Files.size(jar));
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                zip.stream().forEach(entry -> hash.addPart(Long.toString(entry.getCrc())));
            }
        }
        this.cached = cache.resolve(hash.hex() + ".jsa");
        copyFromCache();
    }

    private boolean copyFromCache() throws IOException {
        if (Files.isReadable(cached)) {
            Files.copy(cached, file);
            setPermissions(file, "r--r--r--");
        }
        return Files.exists(file);
    }

    /**
     * Writes the archive if it is missing and the sandbox can use it. To find the classes for it, {@code training} runs
     * trusted code in the process that the given command starts.
     */
    void write(Box box, Consumer<List<String>> training) throws IOException {
        // Mockito's spies can crash a process that uses an archive.
        if (!box.showsArchive()
                || Files.exists(file)
                || !MockitoAgent.options(jars).isEmpty()) {
            return;
        }
        // All workers of a batch come here at once.
        try (FileChannel lockFile =
                FileChannel.open(cached.resolveSibling("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lockFile.lock();
            if (!copyFromCache()) {
                dump(box, training);
            }
        }
    }

    private void dump(Box box, Consumer<List<String>> training) throws IOException {
        Path classList = jars.resolveSibling("loaded.txt");
        Files.writeString(classList, "");
        setPermissions(classList, "rw-rw-rw-");
        training.accept(Jvm.checkHost(box.writing(classList), jars, "-XX:DumpLoadedClassList=" + classList));
        // Anyone could write to the list, so the copy keeps only classes of the JDK and of the jars.
        Path list = Files.write(
                jars.resolveSibling("classes.txt"),
                Files.readAllLines(classList, StandardCharsets.ISO_8859_1).stream()
                        .filter(line -> !line.contains("source:"))
                        .toList());
        List<String> command = ThisJava.commandInEmptyEnvironment();
        command.addAll(List.of("-cp", Jvm.classPath(jars, jars.getFileName())));
        command.addAll(List.of(
                "-Xmx256m", "-Xshare:dump", "-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + file));
        if (ChildEnvironment.program(command).in(jars.getParent()).run().succeeded()) {
            setPermissions(file, "r--r--r--");
            storeInCache();
        } else {
            Files.deleteIfExists(file);
        }
    }

    private void storeInCache() throws IOException {
        Path unfinished = Files.createTempFile(cached.getParent(), "archive", ".unfinished");
        Files.copy(file, unfinished, StandardCopyOption.REPLACE_EXISTING);
        Files.move(unfinished, cached, StandardCopyOption.ATOMIC_MOVE);
        CourseFolder.entries(cached.getParent()).stream()
                .map(Path::toFile)
                .filter(one -> one.getName().matches(".*\\.(jsa|unfinished)"))
                .sorted(Comparator.comparingLong(File::lastModified).reversed())
                .skip(CACHED_MAX)
                .forEach(File::delete);
    }

    /** The sandbox runs its process as another user. */
    private static void setPermissions(Path path, String access) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(access));
    }
}
