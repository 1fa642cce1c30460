package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Tests that are read again and again while somebody edits them. The search is repeated only if a file has changed. */
public final class EditedTests {

    private final String path;
    private final Lab lab;
    private Optional<String> hash = Optional.empty();
    private Object found = "";

    /** @param path a folder or file, as for {@link OwnTests#find} */
    public EditedTests(String path, Lab lab) {
        this.path = path;
        this.lab = lab;
    }

    /** The tests that would be graded, or why there are none. */
    public Object look() {
        Optional<String> now = hashOfFiles();
        if (now.isEmpty() || !now.equals(hash)) {
            hash = now;
            try {
                found = OwnTests.find(path, Optional.of(lab));
            } catch (Ungradable | UsageError why) {
                found = why.getMessage();
            }
        }
        return found;
    }

    private Optional<String> hashOfFiles() {
        try {
            SourceTree tree = new FolderTree(path, Path.of(path));
            Sha256 all = new Sha256();
            for (String file : tree.files()) {
                all.addPart(file);
                if (FileKinds.mayBeSource(file) || FileKinds.mayBeData(file)) {
                    all.addPart(tree.read(file, Limits.SOURCE_FILE_BYTES + 1));
                }
            }
            return Optional.of(all.hex());
        } catch (IOException | Ungradable reportedBySearch) {
            return Optional.empty();
        }
    }
}
