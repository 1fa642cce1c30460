package gossipkit.grading.instructor.migration;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.instructor.batch.OptionsFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Releases up to 1.9.0 let a second lab replace the marks in a results folder. They kept the first lab's options in
 * {@code terms}, and those of each later lab in {@code terms/LAB}.
 */
final class SharedOptions {
    private SharedOptions() {}

    /** Makes the options of that lab the folder's own. Those of the first lab move to {@code terms/LAB}, unused. */
    static void keepOnly(OptionsFolder top, String lab) {
        top.text(OptionsFolder.LAB)
                .filter(first -> !first.equals(lab) && first.matches("[\\w-]+"))
                .ifPresent(first -> move(top, new OptionsFolder(top.path().resolve(first))));
        OptionsFolder own = new OptionsFolder(top.path().resolve(lab));
        if (!top.has(OptionsFolder.LAB) && own.has(OptionsFolder.LAB)) {
            move(own, top);
        }
    }

    /** The lab's name moves last, so that the next run finishes an interrupted move. */
    private static void move(OptionsFolder from, OptionsFolder to) {
        Path name = from.fileOf(OptionsFolder.LAB);
        try {
            Files.createDirectories(to.path());
            for (Path file : PathOrder.list(from.path(), file -> Files.isRegularFile(file) && !file.equals(name))) {
                Files.move(file, to.path().resolve(file.getFileName()));
            }
            Files.move(name, to.fileOf(OptionsFolder.LAB));
        } catch (IOException e) {
            throw OutputFolder.unwritable(to.path(), e);
        }
    }
}
