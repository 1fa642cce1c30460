package gossipkit.grading.core.base;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Tells the kit's files from other people's, so that a command replaces only the former. Pages, badges and JSON reports
 * of every release show who wrote them. Such a <i>signed</i> file also stands for the files that are written with it.
 */
public final class OwnFiles {
    private static final String SIGNATURE = String.join(
            "|",
            "\\s*<!doctype html>.*default-src &#39;none&#39;; style-src &#39;unsafe-inline&#39;; script-src &#39;sha256-",
            "<svg [^>]*>\\s*<title>mutation score: ",
            "\\{.*\"kit(_version)?\": ?\"\\d+\\.\\d+\\.\\d",
            "\\{.*\"framework\": \\{\\s*\"name\": \"Gossip Kit\"");

    private static final int HEAD_BYTES = 1 << 20;

    private OwnFiles() {}

    /** @throws UsageError if a file that is not signed is at that path. A folder there is left to the writer */
    public static void require(Path file) {
        require(file, path -> Files.isDirectory(path) || isSigned(path));
    }

    /** @throws UsageError if something is at that path that is neither empty nor the kit's */
    public static void require(Path path, Predicate<Path> isOwn) {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !isEmpty(path) && !isOwn.test(path)) {
            throw new UsageError("nothing written: " + path + " is in the way, and the kit does not recognise it as its"
                    + " own. Move it, or name another place for the output");
        }
    }

    /**
     * Checks the names of files that are written together.
     *
     * @param records if one of these files is signed, the kit has written the others too. Write one of them first
     * @throws UsageError if a name is taken by a file that is not the kit's
     */
    public static void require(Path folder, List<String> records, Collection<String> names) {
        if (records.stream().map(folder::resolve).noneMatch(OwnFiles::isSigned)) {
            names.forEach(name -> require(folder.resolve(name), OwnFiles::isSigned));
        }
    }

    private static boolean isSigned(Path file) {
        return begins(file, SIGNATURE);
    }

    /** Whether there is a file at that path whose text begins as the regular expression says. */
    public static boolean begins(Path file, String regex) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream bytes = Files.newInputStream(file)) {
            String head = TextFile.decode(bytes.readNBytes(HEAD_BYTES));
            return Pattern.compile(regex, Pattern.DOTALL).matcher(head).lookingAt();
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }

    private static boolean isEmpty(Path path) {
        String[] entries = path.toFile().list();
        return entries != null
                ? entries.length == 0
                : Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                        && path.toFile().length() == 0;
    }
}
