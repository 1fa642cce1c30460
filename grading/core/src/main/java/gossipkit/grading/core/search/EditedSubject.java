package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A subject that is read again and again while somebody edits it. Hashing the files of a folder is much cheaper than
 * finding the class and its helpers among them, so the search is repeated only if the hash has changed.
 */
public final class EditedSubject {

    private final Subjects subjects;
    private final String argument;
    private Optional<String> hash = Optional.empty();
    private SubjectSources sources;

    /** @param argument the subject as the user typed it */
    public EditedSubject(Subjects subjects, String argument) {
        this.subjects = subjects;
        this.argument = argument;
    }

    public synchronized SubjectSources sources() throws Ungradable {
        Optional<String> before = hashOfFolder();
        if (before.isEmpty() || !before.equals(hash)) {
            sources = subjects.find(argument);
            // If a file was saved during the search, the result may be stale and is not cached.
            hash = before.equals(hashOfFolder()) ? before : Optional.empty();
        }
        return sources;
    }

    /** Hashes all file names and the sources. Empty unless the subject is a readable folder without archives. */
    private Optional<String> hashOfFolder() {
        try {
            SourceTree tree = new FolderTree(argument, path());
            Sha256 all = new Sha256();
            for (String file : tree.files()) {
                if (file.isEmpty() || FileKinds.isArchive(file)) {
                    return Optional.empty();
                }
                all.addPart(file);
                if (FileKinds.mayBeSource(file)) {
                    all.addPart(tree.read(file, Limits.SOURCE_FILE_BYTES + 1));
                }
            }
            return Optional.of(all.hex());
        } catch (IOException | Ungradable reportedBySearch) {
            return Optional.empty();
        }
    }

    private Path path() {
        if (!SubjectFinder.isOfKit(argument)) {
            return Path.of(argument);
        }
        Subject subject = subjects.parse(argument);
        return subject instanceof Subject.Starter starter
                ? starter.searched()
                : subjects.kit().solution(subject.lab());
    }
}
