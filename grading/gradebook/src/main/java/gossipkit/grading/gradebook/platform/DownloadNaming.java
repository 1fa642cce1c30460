package gossipkit.grading.gradebook.platform;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Parses the file and folder names in the download of one {@link LearningPlatform}. */
public interface DownloadNaming {

    /** The parsed name; empty if this platform cannot have written it. */
    Optional<DownloadName> read(String entry);

    /** The parsed names, by entry. Leaves out the entries that this platform has not named. */
    default Map<String, DownloadName> read(List<String> entries, Optional<Roster> roster) {
        Map<String, DownloadName> names = new TreeMap<>();
        entries.forEach(entry -> read(entry).ifPresent(name -> names.put(entry, name)));
        return names;
    }

    /** The parsed name of a receipt, online text or link, none of which is graded; empty for other entries. */
    default Optional<DownloadName> readText(String entry) {
        return Optional.empty();
    }

    /** The parsed name of a file in a learner's folder; empty if the folder is read as a whole. */
    default Optional<DownloadName> readInside(DownloadName folder, String file) {
        return Optional.empty();
    }

    /** Whether the entry is the platform's own list of the submissions. */
    default boolean isIndex(String entry) {
        return false;
    }

    /** The authors by this platform's own rules; empty to use the usual lookup by id or name. */
    default Optional<NameMatch> authorOf(DownloadName name, Roster roster) {
        return Optional.empty();
    }
}
