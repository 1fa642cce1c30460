package gossipkit.grading.remote.files;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/** The file system of the running check. It is made at its first use, so a check without files pays nothing. */
public final class CheckFiles {

    /** The name of the working directory, with the project's data files. */
    public static final String PROJECT = "project";

    /** The name of the folder with the files of the class path. */
    public static final String RESOURCES = "resources";

    /** The folder for temporary files. */
    public static final String TEMPORARY = "/tmp";

    /** What the files of a check may hold, with those that it begins with. */
    public static final int MEGABYTES_MAX = 64;

    private static final int BLOCK_BYTES = 1024;

    private static Optional<Path> originals = Optional.empty();
    private static InstantSource clock;
    private static FileSystem files;
    private static int temporaryFiles;

    /** Names the file systems. Jimfs would need a source of randomness for that, which not every sandbox has. */
    private static long count;

    private CheckFiles() {}

    /** The run of a test class begins, with a copy of that folder as its root. Nothing of an earlier run is left. */
    public static synchronized void reset(Optional<Path> folder, InstantSource time) {
        originals = folder;
        clock = time;
        files = null;
        temporaryFiles = 0;
    }

    /** Whether any file was used since the last reset. */
    public static synchronized boolean isUsed() {
        return files != null;
    }

    static synchronized FileSystem current() {
        if (files == null) {
            try {
                files = create();
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "the lab's data files and resources cannot be loaded. They may have at most " + MEGABYTES_MAX
                                + " MB: list large files as unused",
                        e);
            }
        }
        return files;
    }

    private static FileSystem create() throws IOException {
        FileSystem created = Jimfs.newFileSystem(
                "check-" + ++count,
                Configuration.unix().toBuilder()
                        .setWorkingDirectory("/" + PROJECT)
                        .setAttributeViews("basic", "posix")
                        .setBlockSize(BLOCK_BYTES)
                        .setMaxSize(MEGABYTES_MAX << 20)
                        .setFileTimeSource(() -> FileTime.from(clock.instant()))
                        .build());
        Files.createDirectory(created.getPath(TEMPORARY));
        if (originals.filter(Files::exists).isPresent()) {
            copy(originals.get(), created.getPath("/"));
        }
        return created;
    }

    private static void copy(Path original, Path copy) throws IOException {
        String[] names = original.toFile().list();
        if (names == null) {
            Files.copy(original, copy);
            return;
        }
        Files.createDirectories(copy);
        for (String name : new TreeSet<>(List.of(names))) {
            copy(original.resolve(name), copy.resolve(name));
        }
    }

    /** A new name in that folder. The JDK would draw it at random. */
    static synchronized Path temporary(Path folder, String prefix, String suffix) {
        return folder.resolve(Objects.toString(prefix, "") + ++temporaryFiles + Objects.toString(suffix, ".tmp"));
    }
}
