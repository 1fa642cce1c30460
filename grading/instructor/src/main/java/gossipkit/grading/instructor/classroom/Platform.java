package gossipkit.grading.instructor.classroom;

import gossipkit.grading.instructor.classroom.table.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A learning platform: how its downloads are named, and how its gradebook is read and written. */
public enum Platform {
    MOODLE("Moodle", (entries, roster) -> DownloadName.ofMoodle(entries), Worksheet::recognise),
    CANVAS("Canvas", CanvasNaming::of, CanvasExport::recognise);

    /** Reads the names in a platform's download. */
    interface Naming {
        /** Returns what the names say, by entry. Leaves out the entries that this platform has not named. */
        Map<String, DownloadName> read(List<String> entries, Optional<Roster> roster);
    }

    private final String title;
    private final Naming naming;
    private final Function<Table, Optional<RosterFormat>> gradebook;

    Platform(String title, Naming naming, Function<Table, Optional<RosterFormat>> gradebook) {
        this.title = title;
        this.naming = naming;
        this.gradebook = gradebook;
    }

    /** What the platforms' names say, by entry. Each platform reads the entries that those before it have left. */
    public static Map<String, DownloadName> namesOf(List<String> entries, Optional<Roster> roster) {
        Map<String, DownloadName> names = new TreeMap<>();
        for (Platform platform : values()) {
            List<String> left =
                    entries.stream().filter(entry -> !names.containsKey(entry)).toList();
            names.putAll(platform.naming.read(left, roster));
        }
        return names;
    }

    /** Reads one entry. It may have been copied out of a download, so only names of its kind have a say. */
    public static Optional<DownloadName> nameOf(String entry, List<String> beside) {
        List<String> alike = Stream.concat(
                        Stream.of(entry),
                        beside.stream()
                                .filter(other -> !DownloadName.ofCanvas(other).isEmpty()))
                .distinct()
                .toList();
        return Optional.ofNullable(namesOf(alike, Optional.empty()).get(entry));
    }

    /** The format of the platform that has written the table, or else that of a plain table. */
    static RosterFormat formatOf(Table table) {
        return Stream.of(values())
                .flatMap(platform -> platform.gradebook.apply(table).stream())
                .findFirst()
                .orElseGet(() -> new PlainRoster(table));
    }

    @Override
    public String toString() {
        return title;
    }
}
