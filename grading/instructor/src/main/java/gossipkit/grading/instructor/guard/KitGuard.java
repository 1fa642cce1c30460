package gossipkit.grading.instructor.guard;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.SourceHashes;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.util.List;
import java.util.stream.Collectors;

/** Refuses an unpacked zip whose sources were edited. It never compiles them, so the edit would not count. */
public final class KitGuard {

    private static final String EDITED = """
            nothing was written: these sources in %s were edited, added or deleted, but the kit grades with its jars:
            %sPut new checks into your course's folder visible-checks/LAB, and list unwanted ones under dropChecks in \
            course.yaml. Then unpack the zip into an empty folder. To change the lab itself, use a checkout""";

    private KitGuard() {}

    /** @throws UsageError if the code of those labs' checks or API types, or of what all labs share, has changed */
    public static void requireUnedited(KitFolder kit, List<Lab> labs) {
        if (!kit.isInstalled()) {
            return;
        }
        String otherLabs = Labs.namesOfKit().stream()
                .filter(name -> labs.stream().map(Lab::id).noneMatch(name::equals))
                .collect(Collectors.joining("|", ".*/gossipkit/(tests/)?(", ")/.*"));
        String edited = SourceHashes.editedIn(kit.root(), path -> !path.matches(otherLabs)).stream()
                .map(path -> "  " + path + "\n")
                .collect(Collectors.joining());
        if (!edited.isEmpty()) {
            throw new UsageError(EDITED.formatted(kit.root(), edited));
        }
    }
}
