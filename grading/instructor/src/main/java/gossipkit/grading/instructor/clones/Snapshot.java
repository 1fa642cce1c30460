package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.instructor.clones.GitHistory.UnusableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jgit.lib.ObjectId;

/** The files of a commit. A grade reads those that it needs from the repository, so nothing is copied to the disk. */
final class Snapshot implements Submission.OpenTree {

    private final GitHistory git;
    private final Commit commit;
    private final SortedMap<String, ObjectId> blobs = new TreeMap<>();

    /** Opens a reader with its own limits, so that other commits cannot use up those of the graded one. */
    Snapshot(Path gitFolder, Commit commit) throws IOException {
        this.git = new GitHistory(gitFolder);
        this.commit = commit;
    }

    @Override
    public List<String> files() throws IOException {
        for (Map.Entry<String, Optional<ObjectId>> file : git.filesOf(commit).entrySet()) {
            String path = file.getKey().replace('\\', '/');
            ObjectId blob = file.getValue().orElseThrow(() -> new UnusableException("has a link in place of " + path));
            if (FileKinds.isAuthored(path) && !FileKinds.isLibrary(path, git.sizeOf(blob))) {
                blobs.put(path, blob);
            }
        }
        return List.copyOf(blobs.keySet());
    }

    @Override
    public byte[] read(String path, int bytesMax) throws IOException {
        return git.firstBytes(blobs.get(path), bytesMax);
    }

    @Override
    public void close() {
        git.close();
    }
}
