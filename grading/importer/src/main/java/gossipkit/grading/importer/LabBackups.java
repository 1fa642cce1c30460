package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/**
 * The copies of a lab from before its updates. One of them may be all that is left of a teacher's edits, so only a
 * copy that equals another is ever deleted. A course ignores them, since their names begin with a dot.
 */
record LabBackups(Path lab) {

    Path newest() {
        return lab.resolveSibling("." + lab.getFileName() + "-before-update");
    }

    /** Makes the lab the newest copy. The one that was the newest gets the next free number. */
    void moveLabHere() throws IOException {
        if (Files.exists(newest())) {
            int number = 1;
            boolean isDuplicate = hasSameFiles(newest(), lab);
            for (; Files.exists(older(number)); number++) {
                isDuplicate |= hasSameFiles(newest(), older(number));
            }
            if (isDuplicate) {
                new TemporaryFolder(newest()).close();
            } else {
                Files.move(newest(), older(number));
            }
        }
        Files.move(lab, newest());
    }

    private Path older(int number) {
        return newest().resolveSibling(newest().getFileName() + "-" + number);
    }

    private static boolean hasSameFiles(Path one, Path other) throws IOException {
        Map<String, byte[]> files = CodeSources.contents(one, path -> true);
        Map<String, byte[]> others = CodeSources.contents(other, path -> true);
        return files.size() == others.size()
                && files.keySet().stream().allMatch(path -> Arrays.equals(files.get(path), others.get(path)));
    }
}
