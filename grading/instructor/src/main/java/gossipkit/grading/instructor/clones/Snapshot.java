package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.search.Submission;
import java.io.IOException;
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

    /** @param git a reader of its own, so that other commits cannot use up the limits of the graded one */
    Snapshot(GitHistory git, Commit commit) {
        this.git = git;
        this.commit = commit;
    }

    @Override
    public List<String> files() throws IOException {
        for (Map.Entry<String, Optional<ObjectId>> file :
                git.treeOf(commit).blobs().entrySet()) {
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
