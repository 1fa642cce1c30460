package gossipkit.grading.core.search;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.io.function.IOSupplier;

/**
 * What one learner has handed in. It is not trusted: whatever is wrong with it is its verdict, and nobody else's.
 *
 * @param name its file name, as it is; of files from a learning platform, what their names have in common
 * @param learnerId the number that a learning platform has given its author; empty if a person has named it
 * @param folder what the folder of its reports is called, safe everywhere and only its own
 * @param uploads one folder, archive or Java file; or several files, by the names that their author gave them
 * @param snapshot opens the files that count in place of the uploads, such as those of a commit
 * @param defect why it cannot be graded, if that is known before it is opened
 */
public record Submission(
        String name,
        Optional<String> learnerId,
        String folder,
        SortedMap<String, Path> uploads,
        Optional<IOSupplier<OpenTree>> snapshot,
        Optional<Ungradable> defect) {

    private static final long FILE_BYTES_MAX = 100_000_000;

    /** Files that can be read until they are closed. */
    public interface OpenTree extends SourceTree, Closeable {}

    /** A submission without a known defect. */
    public Submission(String name, Optional<String> learnerId, String folder, SortedMap<String, Path> uploads) {
        this(name, learnerId, folder, uploads, Optional.empty(), Optional.empty());
    }

    /** Another version of this submission, which consists of those files. */
    public Submission withUploads(Map<String, Path> files) {
        return new Submission(name, learnerId, folder, new TreeMap<>(files));
    }

    /** Another version of this submission, whose files are opened each time that it is read. */
    public Submission withSnapshot(IOSupplier<OpenTree> files) {
        return new Submission(name, learnerId, folder, uploads, Optional.of(files), Optional.empty());
    }

    /** This submission, with the files of that one. */
    public Submission withFilesOf(Submission other) {
        return new Submission(name, learnerId, folder, other.uploads, other.snapshot, other.defect);
    }

    /** The same files under another name. */
    public Submission named(String another) {
        return new Submission(another, learnerId, folder, uploads, snapshot, defect);
    }

    /** This submission, unreadable for that reason. */
    public Submission withDefect(String reason) {
        return refused(unreadable(reason));
    }

    /** This submission, which gets that verdict in place of a grade. */
    public Submission refused(Ungradable why) {
        return new Submission(name, learnerId, folder, uploads, snapshot, Optional.of(why));
    }

    /** Where it lies; of several files, the first. */
    public Path path() {
        return uploads.get(uploads.firstKey());
    }

    /**
     * Its answer to that lab.
     *
     * @throws Ungradable if there are no sources that could be graded
     */
    public SubjectSources read(Lab lab) throws Ungradable {
        return open(all -> new SourceSearch(all).find(List.of(WantedClass.of(lab, lab.exercise()))));
    }

    /**
     * One more Java file of it, wherever that is and whatever it is called.
     *
     * @param file the name of its class, with {@code .java}
     * @param given its text as it was handed out, which loses against any other copy
     * @throws Ungradable if there is none, or it is not clear which one is meant
     */
    public SubjectSources read(Lab lab, String file, String given) throws Ungradable {
        WantedClass wanted =
                new WantedClass(lab, file.substring(0, file.lastIndexOf('.')), any -> false).withStarter(given);
        String text = open(all -> new SourceSearch(all).text(wanted));
        return new SubjectSources(name, lab, new TreeMap<>(Map.of(file, text)));
    }

    /**
     * As {@link #read(Lab)}, from a learner who was given a class to change.
     *
     * @param given its text, which loses against any other copy
     */
    public SubjectSources readChanged(Lab lab, String given) throws Ungradable {
        return open(all -> new SourceSearch(all)
                .find(List.of(WantedClass.of(lab, lab.exercise()).withStarter(given))));
    }

    /**
     * Its author's own tests of that lab.
     *
     * @throws Ungradable if there are none that could be graded
     */
    public SubjectSources readTests(Lab lab) throws Ungradable {
        return open(all -> new TestSearch(all).find(lab));
    }

    /**
     * The labs whose class its author has worked on; if there are none, those whose class is in it at all.
     *
     * @throws Ungradable if it cannot be opened
     */
    public List<Lab> labs() throws Ungradable {
        return open(all -> new SourceSearch(all).labs());
    }

    /**
     * The labs in whose packages it has tests.
     *
     * @throws Ungradable if it cannot be opened
     */
    public List<Lab> labsOfTests() throws Ungradable {
        return open(all -> new TestSearch(all).labs());
    }

    interface Reader<T> {
        T read(SubmissionInventory all) throws IOException, Ungradable;
    }

    <T> T open(Reader<T> reader) throws Ungradable {
        if (defect.isPresent()) {
            throw defect.get();
        }
        try {
            if (snapshot.isPresent()) {
                try (OpenTree files = snapshot.get().get()) {
                    return reader.read(new SubmissionInventory(name, files));
                }
            }
            for (Path upload : uploads.values()) {
                requireOrdinary(upload);
            }
            return reader.read(new SubmissionInventory(name, uploads));
        } catch (UsageError e) {
            throw new Ungradable(Verdict.NOT_FOUND, name, e.getMessage());
        } catch (IOException | RuntimeException e) {
            throw SourceSearch.unreadable(name, e);
        }
    }

    /** A link might lead to another's work, and a pipe is never at its end. */
    private void requireOrdinary(Path path) throws IOException, Ungradable {
        BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (file.isSymbolicLink()) {
            throw unreadable(name + " is a link: replace it with the real file or folder");
        }
        if (!file.isDirectory() && !file.isRegularFile()) {
            throw unreadable(name + " is neither a folder nor a file");
        }
        if (uploads.size() == 1 && file.isRegularFile() && file.size() > FILE_BYTES_MAX) {
            throw unreadable(name + " is larger than " + FILE_BYTES_MAX + " bytes");
        }
    }

    private Ungradable unreadable(String reason) {
        return new Ungradable(Verdict.UNREADABLE, name, reason);
    }
}
