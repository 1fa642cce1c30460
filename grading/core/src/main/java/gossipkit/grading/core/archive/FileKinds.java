package gossipkit.grading.core.archive;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** Classifies the files of a submission by name, to decide which ones to unpack and read. */
public final class FileKinds {

    /** The endings of archives, including formats that the kit cannot open: their authors are told so. */
    private static final Pattern ARCHIVE_ENDING =
            Pattern.compile("\\.(zip|jar|7z|tar|t?gz|t?bz2?|t?xz|rar|zipx|t?zst|lz|lzma|lz4|cab|7z\\.001)$");

    private static final int JAR_BYTES_MAX = 1_000_000;

    private FileKinds() {}

    /** Whether a file of an archive or a commit is a large jar, which would use up the limits for nothing. */
    public static boolean isLibrary(String file, long bytes) {
        return file.endsWith(".jar") && bytes > JAR_BYTES_MAX;
    }

    public static boolean isArchive(String file) {
        return ARCHIVE_ENDING.matcher(file.toLowerCase(Locale.ROOT)).find();
    }

    /** Whether the folder was made by a tool, such as Maven, git or macOS. */
    public static boolean isLeftover(String folder) {
        return folder.equals("target") || folder.equals("__MACOSX") || folder.startsWith(".");
    }

    public static boolean isJava(String path) {
        return path.toLowerCase(Locale.ROOT).endsWith(".java");
    }

    /** Whether the file may be Java source. Editors, browsers and mail programs change extensions. */
    public static boolean mayBeSource(String path) {
        String file = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return !isArchive(file) && (file.contains(".jav") || file.endsWith(".txt") || !file.contains("."));
    }

    /** Whether the file may hold the rows of a test, or is a handout's list of projects. The search reads both. */
    public static boolean mayBeData(String path) {
        return path.toLowerCase(Locale.ROOT)
                .matches(".*\\.([ctp]sv|dat|data|txt)|(.*/)?([^./]+|grading/projects\\.json)");
    }

    public static boolean mayHoldSource(String path) {
        return mayBeSource(path) || isArchive(path);
    }

    /** Whether the learner wrote the file at this relative path: it is not hidden, and not in a tool's folder. */
    public static boolean isAuthored(String path) {
        String[] parts = path.split("/");
        String[] folders = Arrays.copyOf(parts, parts.length - 1);
        String file = parts[parts.length - 1];
        // This also excludes the metadata files of macOS, such as "._GossipProtocol.java".
        return !file.startsWith(".") && Arrays.stream(folders).noneMatch(FileKinds::isLeftover);
    }
}
