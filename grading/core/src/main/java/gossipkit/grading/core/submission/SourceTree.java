package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** Somewhere that sources may lie: a folder, an archive, a commit, or single files. */
public interface SourceTree {

    /** More files than any submission has: whoever names such a folder meant another one. */
    int FILES_MAX = 20_000;

    /**
     * Files in it, as relative paths with {@code /} between the parts, sorted; what build tools, editors and operating
     * systems leave behind is no part of it, nor is what its archives hold.
     *
     * @throws Ungradable if there are more than {@link #FILES_MAX} files
     * @throws IOException if it cannot be read
     */
    List<String> files() throws IOException, Ungradable;

    /**
     * The first bytes of a file.
     *
     * @param path one of {@link #files} that is an archive or {@link #mayBeSource may be a source}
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
            if (ArchiveReader.isArchive(name)) {
                return new ArchiveTree(name, "", firstBytes(path, limit.bytesLeft() + 1), false, limit);
            }
            FileTree file = new FileTree(name, Map.of(name, path));
            if (isJava(name) || mayBeSource(name) && beginsLikeJava(file, name)) {
                return file;
            }
        }
        throw new UsageError(name + " is neither a folder, nor a zip or .tar.gz, nor a .java file");
    }

    private static boolean beginsLikeJava(FileTree tree, String file) throws IOException, Ungradable {
        return Outline.of(TextFile.decode(tree.read(file, Limits.SOURCE_FILE_BYTES)))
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

    /** Whether that folder holds nothing that its author wrote. */
    static boolean isLeftover(String folder) {
        return folder.equals("target") || folder.equals("__MACOSX") || folder.startsWith(".");
    }

    /** Whether a file of that name holds Java. */
    static boolean isJava(String path) {
        return path.toLowerCase(Locale.ROOT).endsWith(".java");
    }

    /** Whether a file of that name is worth a look: editors, browsers and mail programs change endings. */
    static boolean mayBeSource(String path) {
        String file = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return !ArchiveReader.isArchive(file)
                && (file.contains(".jav") || file.endsWith(".txt") || !file.contains("."));
    }

    /** Whether a file of that name may be a source, or an archive with sources. */
    static boolean mayHoldSource(String path) {
        return mayBeSource(path) || ArchiveReader.isArchive(path);
    }

    /** Whether that relative path is a file that its author made. */
    static boolean isAuthored(String path) {
        String[] parts = path.split("/");
        String[] folders = Arrays.copyOf(parts, parts.length - 1);
        String file = parts[parts.length - 1];
        // A dot in front is also how macOS names the shadow that it keeps of a file ("._GossipProtocol.java").
        return !file.startsWith(".") && Arrays.stream(folders).noneMatch(SourceTree::isLeftover);
    }
}
