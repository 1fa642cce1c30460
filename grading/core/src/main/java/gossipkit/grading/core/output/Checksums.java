package gossipkit.grading.core.output;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The checksums of the files that the kit has written into a folder, in the format of {@code sha256sum}. While a file is
 * being replaced it has two, so that a killed command leaves no file that looks edited.
 */
public final class Checksums {

    /** Stands for the checksum of a file from a release that recorded none. */
    public static final String UNKNOWN = "0".repeat(64);

    private static final Pattern LINE = Pattern.compile("([0-9a-f]{64})  (.+)");

    private final SortedMap<String, SortedSet<String>> byName = new TreeMap<>();

    /** A missing file has no checksums, and neither has a damaged line. */
    public static Checksums read(Path file) {
        Checksums checksums = new Checksums();
        if (Files.isRegularFile(file)) {
            TextFile.decode(bytesOf(file))
                    .lines()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .forEach(line -> checksums.add(line.group(2), line.group(1)));
        }
        return checksums;
    }

    /** @throws UsageError if the file cannot be read */
    static String of(Path file) {
        return new Sha256().add(bytesOf(file)).hex();
    }

    private static byte[] bytesOf(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }

    /** Empty if the kit has not written that file. */
    public SortedSet<String> get(String name) {
        return byName.getOrDefault(name, Collections.emptySortedSet());
    }

    void add(String name, String checksum) {
        byName.computeIfAbsent(name, _ -> new TreeSet<>()).add(checksum);
    }

    void set(String name, String checksum) {
        remove(name);
        add(name, checksum);
    }

    void remove(String name) {
        byName.remove(name);
    }

    String text() {
        StringBuilder lines = new StringBuilder();
        byName.forEach((name, checksums) -> checksums.forEach(checksum -> lines.append(checksum + "  " + name + "\n")));
        return lines.toString();
    }
}
