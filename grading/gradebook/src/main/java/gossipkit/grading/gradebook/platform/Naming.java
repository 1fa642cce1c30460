package gossipkit.grading.gradebook.platform;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How a {@link Platform} names the entries of its download. */
public interface Naming {

    /** What the name says, if this platform may have written it. */
    Optional<DownloadName> read(String entry);

    /** What the names say, by entry. Leaves out the entries that this platform has not named. */
    default Map<String, DownloadName> read(List<String> entries, Optional<Roster> roster) {
        Map<String, DownloadName> names = new TreeMap<>();
        entries.forEach(entry -> read(entry).ifPresent(name -> names.put(entry, name)));
        return names;
    }

    /** Whose entry that is, if it holds a receipt, typed text or a link, and so nothing to grade. */
    default Optional<DownloadName> readText(String entry) {
        return Optional.empty();
    }

    /** What the name of a file in a learner's folder says; empty if the folder is read as a whole. */
    default Optional<DownloadName> readInside(DownloadName folder, String file) {
        return Optional.empty();
    }

    /** Whether that entry of this platform's download lists the others. */
    default boolean isIndex(String entry) {
        return false;
    }

    /** Whom a name means; empty if it is looked up by its number, or else like one that a person has typed. */
    default Optional<Match> authorOf(DownloadName name, Roster roster) {
        return Optional.empty();
    }
}
