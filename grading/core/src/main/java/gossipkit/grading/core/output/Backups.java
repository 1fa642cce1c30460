package gossipkit.grading.core.output;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.PathOrder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The copies that one command makes of files before it replaces them. Each command has a new numbered folder. */
public final class Backups {

    public static final String FOLDER = "replaced";

    private static final int NAMES_MAX = 8;

    private final SortedMap<Path, Copies> byOutput = new TreeMap<>();

    /** @param unverified files without a checksum, which may or may not have been edited */
    private record Copies(Path folder, SortedSet<String> edited, SortedSet<String> unverified) {}

    /**
     * @param output the command's output folder, which has the file
     * @throws UsageError if the copy cannot be written
     */
    synchronized void copy(Path output, Path file, boolean isEdited) {
        Copies copies = byOutput.computeIfAbsent(
                output, _ -> new Copies(newFolder(output.resolve(FOLDER)), new TreeSet<>(), new TreeSet<>()));
        String name = PathOrder.nameIn(output.toAbsolutePath(), file.toAbsolutePath());
        // A file may be edited twice while a long command runs.
        while (Files.exists(copies.folder.resolve(name))) {
            name += ".again";
        }
        new OutputFolder(copies.folder).write(name, target -> Files.copy(file, target));
        (isEdited ? copies.edited : copies.unverified).add(name);
    }

    /** The copies may be of private reports, so only this user can open it. */
    private static Path newFolder(Path parent) {
        Path all = new OutputFolder(parent).path();
        int number = 1;
        while (Files.exists(all.resolve(Integer.toString(number)), LinkOption.NOFOLLOW_LINKS)) {
            number++;
        }
        return OutputFolder.closed(all.resolve(Integer.toString(number)));
    }

    /** Says where the copies are that were made since the last call. */
    public synchronized List<String> takeNotices() {
        List<String> notices = new ArrayList<>();
        for (Copies copies : byOutput.values()) {
            if (!copies.edited.isEmpty()) {
                notices.add("this run replaced files that were edited. The edited versions are in " + copies.folder
                        + ": " + listed(copies.edited));
            }
            if (!copies.unverified.isEmpty()) {
                notices.add("this run replaced files that had no checksum, as those of an earlier release. In case they"
                        + " were edited, they are in " + copies.folder + ": " + listed(copies.unverified));
            }
        }
        byOutput.clear();
        return notices;
    }

    private static String listed(SortedSet<String> names) {
        String first = names.stream().limit(NAMES_MAX).map(Harmless::name).collect(Collectors.joining(", "));
        return first + (names.size() > NAMES_MAX ? ", and " + (names.size() - NAMES_MAX) + " more" : "");
    }
}
