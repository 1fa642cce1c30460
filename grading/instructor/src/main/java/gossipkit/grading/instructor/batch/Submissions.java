package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.SubjectFinder;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.reading.SubmissionDownload;
import gossipkit.grading.instructor.clones.Clone;
import gossipkit.grading.instructor.clones.CollectedFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What lies in the folder that was handed in, each entry a submission, whatever it is: who handed in something useless
 * gets a line too. Files that a platform has named after the same learner are one submission.
 *
 * @param all sorted by name
 */
public record Submissions(List<Submission> all, SubmissionDownload download) {

    /**
     * @param folder where the submissions lie
     * @param out where the reports go, which must not be among them
     * @throws UsageError if the folder cannot be read, or holds no submission, or the reports
     */
    public static Submissions in(Path folder, Path out) {
        return in(folder, out, Optional.empty());
    }

    /** The same, where a roster helps to tell a platform's names from those that only look like them. */
    public static Submissions in(Path folder, Path out, Optional<Roster> roster) {
        if (!Files.isDirectory(folder)) {
            throw new UsageError("no folder \"" + folder
                    + "\": name the folder that holds the submissions. Only the DIR of batch may be a zip");
        }
        requireOutside(folder, out);
        SubmissionDownload download = SubmissionDownload.in(folder, roster);
        if (download.uploads().isEmpty()) {
            throw new UsageError("there are no submissions in " + folder + ": no folder, zip or .java file");
        }
        return new Submissions(named(download, folder), download);
    }

    /**
     * One SUBJECT, under the name that it would have among others.
     *
     * @throws UsageError if it is a path, and nothing is there
     */
    public static Submission single(String subject) {
        if (SubjectFinder.isOfKit(subject)) {
            return SubmissionDownload.ofEntry(Path.of(subject.replace(':', '-')))
                    .submissions()
                    .getFirst();
        }
        Path path = Path.of(subject).toAbsolutePath().normalize();
        if (Files.notExists(path) || path.getFileName() == null) {
            throw new UsageError("no submission \"" + subject + "\": name a folder, zip or .java file");
        }
        return named(SubmissionDownload.ofEntry(path), path.getParent()).getFirst();
    }

    /** @throws UsageError if the folder for reports is among the submissions */
    public static void requireOutside(Path folder, Path out) {
        if (out.toAbsolutePath().normalize().startsWith(folder.toAbsolutePath().normalize())) {
            throw new UsageError("--out " + out
                    + " is inside the folder of submissions, and would be graded too: choose another folder");
        }
    }

    /** A repository without files stands for its newest commit. */
    private static List<Submission> named(SubmissionDownload download, Path folder) {
        return download.submissions().stream()
                .map(one -> Clone.in(folder, one).map(Clone::newest).orElse(one))
                .toList();
    }

    /** The entries that are no submissions. */
    public List<String> leftOut() {
        return download.leftOut().stream()
                .filter(name -> !name.equals(CollectedFolder.RECORDS))
                .toList();
    }

    /** How the names were read, in a line for the screen. */
    public String naming() {
        SortedMap<String, Integer> counts = new TreeMap<>();
        all.forEach(one -> counts.merge(
                download.latestOf(one.name())
                        .map(name -> "as a download from " + name.platform())
                        .orElse("as one submission for each file or folder"),
                1,
                Integer::sum));
        return "names read "
                + counts.entrySet().stream()
                        .map(kind -> kind.getKey() + (counts.size() > 1 ? " (" + kind.getValue() + ")" : ""))
                        .collect(Collectors.joining(", and "));
    }
}
