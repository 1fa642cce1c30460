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

/** The in-memory file system of an imported lab's running check. It is created on first use. */
public final class CheckFiles {

    /** The name of the working directory, with the project's data files. */
    public static final String PROJECT = "project";

    /** The name of the folder with the files of the class path. */
    public static final String RESOURCES = "resources";

    public static final String TEMPORARY = "/tmp";

    /** The size limit of all files of a check, including the initial ones. */
    public static final int MEGABYTES_MAX = 64;

    private static final int BLOCK_BYTES = 1024;

    private static Optional<Path> sourceFolder = Optional.empty();
    private static InstantSource clock;
    private static FileSystem files;
    private static int temporaryCount;

    /** Numbers the file systems. Jimfs would name them randomly, but not every sandbox has a source of randomness. */
    private static long fileSystemsCreated;

    private CheckFiles() {}

    /** Discards all files before a test class runs. The new root will be a copy of {@code folder}. */
    public static synchronized void reset(Optional<Path> folder, InstantSource time) {
        sourceFolder = folder;
        clock = time;
        files = null;
        temporaryCount = 0;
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
                "check-" + ++fileSystemsCreated,
                Configuration.unix().toBuilder()
                        .setWorkingDirectory("/" + PROJECT)
                        .setAttributeViews("basic", "posix")
                        .setBlockSize(BLOCK_BYTES)
                        .setMaxSize(MEGABYTES_MAX << 20)
                        .setFileTimeSource(() -> FileTime.from(clock.instant()))
                        .build());
        Files.createDirectory(created.getPath(TEMPORARY));
        if (sourceFolder.filter(Files::exists).isPresent()) {
            copy(sourceFolder.get(), created.getPath("/"));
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

    /** A numbered name for a temporary file, in place of the JDK's random name. */
    static synchronized Path temporary(Path folder, String prefix, String suffix) {
        return folder.resolve(Objects.toString(prefix, "") + ++temporaryCount + Objects.toString(suffix, ".tmp"));
    }
}
