package gossipkit.grading.batch;

import gossipkit.grading.UsageError;
import gossipkit.grading.gradebook.DownloadName;
import gossipkit.grading.subject.SubjectFinder;
import gossipkit.grading.subject.Submission;
import gossipkit.tests.story.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What lies in the folder that was handed in, each entry a submission, whatever it is: who handed in something useless
 * gets a line too. Files that Moodle or Canvas have named after the same learner are one submission.
 *
 * @param all sorted by name
 * @param leftOut the hidden entries, which are no submissions but what systems leave behind
 */
public record Submissions(List<Submission> all, List<String> leftOut) {

    /** Of two uploads with one name: Canvas numbers them as they come. */
    private static final Comparator<Path> OLDER_FIRST = Comparator.comparing(Submissions::nameOf, Names.BY_NAME);

    /**
     * @param folder where the submissions lie
     * @param out where the reports go, which must not be among them
     * @throws UsageError if the folder cannot be read, or holds no submission, or the reports
     */
    public static Submissions in(Path folder, Path out) {
        if (!Files.isDirectory(folder)) {
            throw new UsageError("no folder \"" + folder
                    + "\": name the folder that holds the submissions; unpack a download first");
        }
        requireOutside(folder, out);
        List<Path> entries = entries(folder);
        List<Path> visible =
                entries.stream().filter(entry -> !isHidden(nameOf(entry))).toList();
        if (visible.isEmpty()) {
            throw new UsageError("there are no submissions in " + folder + ": no folder, zip or .java file");
        }
        return new Submissions(
                named(visible),
                entries.stream()
                        .map(Submissions::nameOf)
                        .filter(Submissions::isHidden)
                        .toList());
    }

    /**
     * One SUBJECT, under the name that it would have among others.
     *
     * @throws UsageError if it is a path, and nothing is there
     */
    public static Submission single(String subject) {
        if (SubjectFinder.isOfKit(subject)) {
            return named(List.of(Path.of(subject.replace(':', '-')))).get(0);
        }
        Path path = Path.of(subject).toAbsolutePath().normalize();
        if (Files.notExists(path) || path.getFileName() == null) {
            throw new UsageError("no submission \"" + subject + "\": name a folder, zip or .java file");
        }
        return named(List.of(path)).get(0);
    }

    private static void requireOutside(Path folder, Path out) {
        if (out.toAbsolutePath().normalize().startsWith(folder.toAbsolutePath().normalize())) {
            throw new UsageError("--out " + out
                    + " is inside the folder of submissions, and would be graded too: choose another folder");
        }
    }

    private static List<Path> entries(Path folder) {
        try (Stream<Path> found = Files.list(folder)) {
            return found.sorted(Comparator.comparing(Submissions::nameOf)).toList();
        } catch (IOException e) {
            throw new UsageError(folder + " cannot be read: " + e.getClass().getSimpleName());
        }
    }

    private static List<Submission> named(List<Path> entries) {
        SortedMap<String, SortedMap<String, Path>> uploads = new TreeMap<>();
        Map<String, String> ids = new HashMap<>();
        for (Path entry : entries) {
            Optional<DownloadName> download = DownloadName.of(nameOf(entry));
            download.ifPresent(named -> ids.put(named.submission(), named.id()));
            String file = download.flatMap(DownloadName::file).orElse(nameOf(entry));
            uploads.computeIfAbsent(download.map(DownloadName::submission).orElse(file), name -> new TreeMap<>())
                    .merge(file, entry, BinaryOperator.maxBy(OLDER_FIRST));
        }
        List<String> names = List.copyOf(uploads.keySet());
        List<String> folders = FolderNames.of(names);
        return IntStream.range(0, names.size())
                .mapToObj(i -> new Submission(
                        names.get(i),
                        Optional.ofNullable(ids.get(names.get(i))),
                        folders.get(i),
                        uploads.get(names.get(i))))
                .toList();
    }

    private static String nameOf(Path entry) {
        return entry.getFileName().toString();
    }

    private static boolean isHidden(String name) {
        return name.startsWith(".") || name.equals("__MACOSX") || name.contains("_assignsubmission_onlinetext");
    }
}
