package gossipkit.grading.core.output;

import gossipkit.grading.core.base.TextFile;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Migrates the output of releases that recorded no checksums. Their pages, badges and JSON reports show who wrote them.
 * Such a <i>signed</i> file also stands for the files that were written with it. A wrong guess loses nothing, because
 * an adopted file is copied before it is replaced.
 */
public final class EarlierOutput {
    private static final String SIGNATURE = String.join(
            "|",
            "\\s*<!doctype html>.*default-src &#39;none&#39;; style-src &#39;unsafe-inline&#39;; script-src &#39;sha256-",
            "<svg [^>]*>\\s*<title>mutation score: ",
            "\\{.*\"kit(_version)?\": ?\"\\d+\\.\\d+\\.\\d",
            "\\{.*\"framework\": \\{\\s*\"name\": \"Gossip Kit\"");

    private EarlierOutput() {}

    /**
     * Prepares a folder for files that are written together.
     *
     * @param witnesses if one of these files is signed and has no checksum, an earlier release has written all files
     * @throws UsageError if one of the names is taken by somebody else's file
     */
    public static void claim(RecordedFolder folder, List<String> witnesses, Collection<String> names) {
        boolean isEarlier =
                folder.strangers(witnesses).stream().map(folder.path()::resolve).anyMatch(EarlierOutput::isSigned);
        claim(folder, names, file -> isEarlier || isSigned(file));
    }

    /**
     * @param isEarlier whether an earlier release has written a file that has no checksum
     * @throws UsageError if one of the names is taken by somebody else's file
     */
    public static void claim(RecordedFolder folder, Collection<String> names, Predicate<Path> isEarlier) {
        Map<Boolean, List<String>> byOrigin = folder.strangers(names).stream()
                .collect(Collectors.partitioningBy(
                        name -> isEarlier.test(folder.path().resolve(name))));
        folder.requireFree(byOrigin.get(false));
        folder.adopt(byOrigin.get(true).stream().collect(Collectors.toMap(name -> name, _ -> Checksums.UNKNOWN)));
    }

    private static boolean isSigned(Path file) {
        return TextFile.begins(file, SIGNATURE);
    }
}
