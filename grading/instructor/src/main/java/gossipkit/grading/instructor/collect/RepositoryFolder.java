package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.BusyFile;
import gossipkit.grading.instructor.clones.CollectedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The folder of one repository. A new one is filled out of sight, and moved into place after its record is written. So a
 * batch never finds a collected folder without a record, or without the commits that its record names.
 */
record RepositoryFolder(CollectedFolder parent, String name) {

    Path path() {
        return parent.root().resolve(name);
    }

    /** Whether the name is taken by something that {@code collect} did not make. */
    boolean isForeign(boolean hasRecord) throws IOException {
        return exists() && !(hasRecord && inPlace().borrows(parent.sharedRepository()));
    }

    /** The repository to fetch into. What an earlier run has left unfinished is used again. */
    LocalRepository open(RemoteUrl url) throws IOException {
        if (!exists()) {
            unfinished().create(Optional.of(url));
            unfinished().borrow(parent.sharedRepository(), unfinished());
        }
        return repository();
    }

    LocalRepository repository() {
        return exists() ? inPlace() : unfinished();
    }

    /** Moves a new repository into place, if it has had a look. Call it only when the record exists. */
    void publish() throws IOException {
        if (!exists() && unfinished().refs().exist()) {
            unfinished().borrow(parent.sharedRepository(), inPlace());
            BusyFile.retry(
                    () -> Files.move(unfinished().gitFolder().getParent(), path(), StandardCopyOption.ATOMIC_MOVE));
        }
    }

    private boolean exists() {
        return Files.exists(path(), LinkOption.NOFOLLOW_LINKS);
    }

    private LocalRepository inPlace() {
        return new LocalRepository(path().resolve(".git"));
    }

    private LocalRepository unfinished() {
        return new LocalRepository(parent.root().resolve(CollectedFolder.RECORDS, "unfinished", name, ".git"));
    }
}
