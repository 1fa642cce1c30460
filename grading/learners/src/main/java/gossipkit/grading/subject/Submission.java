package gossipkit.grading.subject;

import gossipkit.grading.UsageError;
import gossipkit.grading.Verdict;
import gossipkit.grading.lab.Lab;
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

/**
 * What one learner has handed in. It is not trusted: whatever is wrong with it is its verdict, and nobody else's.
 *
 * @param name its file name, as it is; of files from a learning platform, what their names have in common
 * @param learnerId the number that a learning platform has given its author; empty if a person has named it
 * @param folder what the folder of its reports is called, safe everywhere and only its own
 * @param uploads one folder, archive or Java file; or several files, by the names that their author gave them
 */
public record Submission(String name, Optional<String> learnerId, String folder, SortedMap<String, Path> uploads) {

    private static final long FILE_BYTES_MAX = 100_000_000;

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
        return search(lab, lab.exercise().file(), SourceSearch::find);
    }

    /**
     * One more Java file of it, wherever that is.
     *
     * @throws Ungradable unless there is exactly one of that name
     */
    public SubjectSources read(Lab lab, String file) throws Ungradable {
        return search(lab, file, all -> new SubjectSources(name, lab, new TreeMap<>(Map.of(file, all.text(file)))));
    }

    private interface Query {
        SubjectSources ask(SourceSearch search) throws Ungradable;
    }

    private SubjectSources search(Lab lab, String file, Query query) throws Ungradable {
        try {
            for (Path upload : uploads.values()) {
                requireOrdinary(upload);
            }
            SourceTree tree = uploads.size() == 1 && !(uploads.containsKey(file) && Files.isRegularFile(path()))
                    ? SubjectFinder.tree(uploads.firstKey(), List.of(lab), path())
                    : new FileTree(uploads);
            return query.ask(new SourceSearch(name, List.of(lab), tree));
        } catch (UsageError e) {
            throw notFound(e.getMessage());
        } catch (IOException | RuntimeException e) {
            throw notFound(name + " cannot be read: " + e.getClass().getSimpleName());
        }
    }

    /** A link might lead to another's work, and a pipe is never at its end. */
    private void requireOrdinary(Path path) throws IOException, Ungradable {
        BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (file.isSymbolicLink()) {
            throw notFound(name + " is a link: replace it with the real file or folder");
        }
        if (!file.isDirectory() && !file.isRegularFile()) {
            throw notFound(name + " is neither a folder nor a file");
        }
        if (file.isRegularFile() && file.size() > FILE_BYTES_MAX) {
            throw notFound(name + " is larger than " + FILE_BYTES_MAX + " bytes");
        }
    }

    private Ungradable notFound(String reason) {
        return new Ungradable(Verdict.NOT_FOUND, name, reason);
    }
}
