package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Somewhere that sources may lie: a folder, an archive, a commit, or single files. */
public interface SourceTree {

    /**
     * Files in it, as relative paths with {@code /} between the parts, sorted; what build tools, editors and operating
     * systems leave behind is no part of it, nor is what its archives hold.
     *
     * @throws Ungradable if there are more than {@link UnpackLimit#FILES_MAX} files
     * @throws IOException if it cannot be read
     */
    List<String> files() throws IOException, Ungradable;

    /**
     * The first bytes of a file.
     *
     * @param path one of {@link #files} that {@link FileKinds#mayHoldSource may hold a source} or {@link FileKinds#mayBeData data}
     * @param bytesMax how many to read at most
     * @throws Ungradable if it is a link or a pipe
     * @throws IOException if it cannot be read
     */
    byte[] read(String path, int bytesMax) throws IOException, Ungradable;

    /** Whether the files at its top were uploaded to a learning platform one by one. */
    default boolean holdsUploads() {
        return false;
    }

    /** The number that the platform gave a file at its top. Later uploads have higher ones. */
    default OptionalLong uploadId(String file) {
        return OptionalLong.empty();
    }

    /**
     * What lies at a path.
     *
     * @throws UsageError if it is neither a folder, nor an archive, nor a file with Java in it
     */
    static SourceTree at(String name, Path path, UnpackLimit limit) throws IOException, Ungradable {
        if (Files.isDirectory(path)) {
            return new FolderTree(name, path);
        }
        // Nothing that blocks its reader, or never ends.
        if (Files.isRegularFile(path)) {
            if (FileKinds.isArchive(name)) {
                return new ArchiveTree(name, "", firstBytes(path, limit.bytesLeft() + 1), false, limit);
            }
            FileTree file = new FileTree(name, Map.of(name, path));
            if (FileKinds.isJava(name) || FileKinds.mayBeSource(name) && beginsLikeJava(file, name)) {
                return file;
            }
        }
        throw new UsageError(name + " is neither a folder, nor a zip or .tar.gz, nor a .java file");
    }

    private static boolean beginsLikeJava(FileTree tree, String file) throws IOException, Ungradable {
        return SourceOutline.of(TextFile.decode(tree.read(file, Limits.SOURCE_FILE_BYTES)))
                .beginsLikeJava();
    }

    /** At most so many bytes of an ordinary file. They are read in place: an archive may fill half of the heap. */
    static byte[] firstBytes(Path file, int bytesMax) throws IOException {
        byte[] bytes = new byte[(int) Math.min(Files.size(file), bytesMax)];
        try (InputStream in = Files.newInputStream(file)) {
            int read = in.readNBytes(bytes, 0, bytes.length);
            return read == bytes.length ? bytes : Arrays.copyOf(bytes, read);
        }
    }
}
