package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A learning platform: how its downloads are named, and how its gradebook is read and written. */
public enum LearningPlatform {
    BRIGHTSPACE("Brightspace", new BrightspaceNaming(), BrightspaceExport::recognise),
    BLACKBOARD("Blackboard", new BlackboardNaming(), BlackboardExport::recognise),
    MOODLE("Moodle", new MoodleNaming(), MoodleWorksheet::recognise),
    CANVAS("Canvas", new CanvasNaming(), CanvasExport::recognise),
    ILIAS("ILIAS", new IliasNaming(), table -> Optional.empty());

    private final String title;
    private final DownloadNaming naming;
    private final Function<Table, Optional<RosterFormat>> rosterRecogniser;

    LearningPlatform(String title, DownloadNaming naming, Function<Table, Optional<RosterFormat>> rosterRecogniser) {
        this.title = title;
        this.naming = naming;
        this.rosterRecogniser = rosterRecogniser;
    }

    /** The parsed names, by entry. Each platform reads the entries that those before it have left. */
    public static Map<String, DownloadName> namesOf(List<String> entries, Optional<Roster> roster) {
        Map<String, DownloadName> names = new TreeMap<>();
        for (LearningPlatform platform : values()) {
            List<String> unparsed =
                    entries.stream().filter(entry -> !names.containsKey(entry)).toList();
            names.putAll(platform.naming.read(unparsed, roster));
        }
        return names;
    }

    /** Parses one name. It may be copied out of a download, so only siblings in the same format are considered. */
    public static Optional<DownloadName> nameOf(String entry, List<String> siblings) {
        Stream<String> others = Stream.of(values())
                .filter(platform -> platform.fits(entry))
                .flatMap(platform -> siblings.stream().filter(platform::fits));
        List<String> alike = Stream.concat(Stream.of(entry), others).distinct().toList();
        return Optional.ofNullable(namesOf(alike, Optional.empty()).get(entry));
    }

    /** The format of the platform that has written the table, or else that of a plain table. */
    public static RosterFormat formatOf(Table table) {
        return Stream.of(values())
                .flatMap(platform -> platform.rosterRecogniser.apply(table).stream())
                .findFirst()
                .orElseGet(() -> new PlainRoster(table));
    }

    /** The parsed name of a receipt, online text or link; empty for other entries. */
    public static Optional<DownloadName> textOf(String entry) {
        return Stream.of(values())
                .flatMap(platform -> platform.naming.readText(entry).stream())
                .findFirst();
    }

    public DownloadNaming naming() {
        return naming;
    }

    /** Whether the names in its download say which work is late, although they have no times. */
    public boolean flagsLateWork() {
        return this == CANVAS || this == ILIAS;
    }

    boolean fits(String entry) {
        return naming.read(entry).isPresent();
    }

    @Override
    public String toString() {
        return title;
    }
}
