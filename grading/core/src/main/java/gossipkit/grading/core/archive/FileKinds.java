package gossipkit.grading.core.archive;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tells by its name whether a file of a submission is worth reading. */
public final class FileKinds {

    /** The endings of archives, including formats that the kit cannot open: their authors are told so. */
    private static final Pattern ENDING =
            Pattern.compile("\\.(zip|jar|7z|tar|t?gz|t?bz2?|t?xz|rar|zipx|t?zst|lz|lzma|lz4|cab|7z\\.001)$");

    private static final int JAR_BYTES_MAX = 1_000_000;

    private FileKinds() {}

    /** Whether that file of an archive or a commit is a large jar, which would use up the limits for nothing. */
    public static boolean isLibrary(String file, long bytes) {
        return file.endsWith(".jar") && bytes > JAR_BYTES_MAX;
    }

    /** Whether a file of that name is an archive. */
    public static boolean isArchive(String file) {
        return ENDING.matcher(file.toLowerCase(Locale.ROOT)).find();
    }

    /** Whether that folder holds nothing that its author wrote. */
    public static boolean isLeftover(String folder) {
        return folder.equals("target") || folder.equals("__MACOSX") || folder.startsWith(".");
    }

    /** Whether a file of that name holds Java. */
    public static boolean isJava(String path) {
        return path.toLowerCase(Locale.ROOT).endsWith(".java");
    }

    /** Whether a file of that name is worth a look: editors, browsers and mail programs change endings. */
    public static boolean mayBeSource(String path) {
        String file = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return !isArchive(file) && (file.contains(".jav") || file.endsWith(".txt") || !file.contains("."));
    }

    /** Whether a file of that name may hold the rows of a test. */
    public static boolean mayBeData(String path) {
        return path.toLowerCase(Locale.ROOT).matches(".*\\.([ctp]sv|dat|data|txt)|(.*/)?[^./]+");
    }

    /** Whether a file of that name may be a source, or an archive with sources. */
    public static boolean mayHoldSource(String path) {
        return mayBeSource(path) || isArchive(path);
    }

    /** Whether that relative path is a file that its author made. */
    public static boolean isAuthored(String path) {
        String[] parts = path.split("/");
        String[] folders = Arrays.copyOf(parts, parts.length - 1);
        String file = parts[parts.length - 1];
        // A dot in front is also how macOS names the shadow that it keeps of a file ("._GossipProtocol.java").
        return !file.startsWith(".") && Arrays.stream(folders).noneMatch(FileKinds::isLeftover);
    }
}
