package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.instructor.clones.CollectedFolder;
import java.io.IOException;
import java.nio.file.Path;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;

/** Tells the kit the handout's commits, as {@code collect --handout} does. */
final class KnownHandout {

    /** Writes the handout's commits, and returns their tip. */
    interface Commits {
        ObjectId insert(ObjectInserter objects) throws IOException;
    }

    private KnownHandout() {}

    static void write(Path submissions, Commits commits) throws IOException {
        CollectedFolder folder = new CollectedFolder(submissions);
        try (Repository shared = new FileRepositoryBuilder()
                        .setGitDir(folder.sharedRepository().toFile())
                        .setBare()
                        .build();
                ObjectInserter objects = shared.newObjectInserter()) {
            if (!shared.getObjectDatabase().exists()) {
                shared.create(true);
            }
            OutputFolder.writeFile(
                    folder.handoutRecord(), commits.insert(objects).name() + "\n");
        }
    }
}
