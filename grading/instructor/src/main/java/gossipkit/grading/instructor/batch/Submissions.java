package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.SubjectFinder;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.instructor.classroom.DownloadName;
import gossipkit.grading.instructor.classroom.Platform;
import gossipkit.grading.instructor.classroom.Roster;
import gossipkit.tests.story.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What lies in the folder that was handed in, each entry a submission, whatever it is: who handed in something useless
 * gets a line too. Files that Moodle or Canvas have named after the same learner are one submission.
 *
 * @param all sorted by name
 * @param leftOut the entries that are no submissions: what systems leave behind, and text typed into a platform
 * @param naming how the names were read, in a line for the screen
 */
public record Submissions(List<Submission> all, List<String> leftOut, String naming) {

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
                    + "\": name the folder that holds the submissions; unpack a download first");
        }
        requireOutside(folder, out);
        List<Path> entries = entries(folder);
        List<Path> visible =
                entries.stream().filter(entry -> !isHidden(nameOf(entry))).toList();
        if (visible.isEmpty()) {
            throw new UsageError("there are no submissions in " + folder + ": no folder, zip or .java file");
        }
        Map<String, DownloadName> downloads =
                Platform.namesOf(visible.stream().map(Submissions::nameOf).toList(), roster);
        List<Submission> all = named(visible, downloads);
        return new Submissions(
                all,
                entries.stream()
                        .map(Submissions::nameOf)
                        .filter(Submissions::isHidden)
                        .toList(),
                naming(all, downloads.values()));
    }

    /**
     * One SUBJECT, under the name that it would have among others.
     *
     * @throws UsageError if it is a path, and nothing is there
     */
    public static Submission single(String subject) {
        if (SubjectFinder.isOfKit(subject)) {
            return named(List.of(Path.of(subject.replace(':', '-'))), Map.of()).get(0);
        }
        Path path = Path.of(subject).toAbsolutePath().normalize();
        if (Files.notExists(path) || path.getFileName() == null) {
            throw new UsageError("no submission \"" + subject + "\": name a folder, zip or .java file");
        }
        List<String> beside = Files.isReadable(path.getParent())
                ? entries(path.getParent()).stream().map(Submissions::nameOf).toList()
                : List.of();
        Map<String, DownloadName> download = Platform.nameOf(nameOf(path), beside)
                .map(name -> Map.of(nameOf(path), name))
                .orElse(Map.of());
        return named(List.of(path), download).get(0);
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

    private static List<Submission> named(List<Path> entries, Map<String, DownloadName> downloads) {
        SortedMap<String, SortedMap<String, Path>> uploads = new TreeMap<>();
        Map<String, String> ids = new HashMap<>();
        for (Path entry : entries.stream().sorted(laterFirst(downloads)).toList()) {
            Optional<DownloadName> download = Optional.ofNullable(downloads.get(nameOf(entry)));
            String name = download.map(DownloadName::submission).orElse(nameOf(entry));
            download.flatMap(DownloadName::id).ifPresent(id -> ids.put(name, id));
            SortedMap<String, Path> own = uploads.computeIfAbsent(name, first -> new TreeMap<>());
            // An earlier upload of the same file keeps its whole name.
            own.put(
                    download.flatMap(DownloadName::file)
                            .filter(file -> !own.containsKey(file))
                            .orElse(nameOf(entry)),
                    entry);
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

    /** Canvas numbers uploads as they come. */
    private static Comparator<Path> laterFirst(Map<String, DownloadName> downloads) {
        return Comparator.comparing(
                entry -> Optional.ofNullable(downloads.get(nameOf(entry)))
                        .map(DownloadName::upload)
                        .orElse(""),
                Names.BY_NAME.reversed());
    }

    private static String naming(List<Submission> all, Collection<DownloadName> downloads) {
        Map<String, String> kinds = new HashMap<>();
        downloads.forEach(name -> kinds.put(name.submission(), "as a download from " + name.platform()));
        SortedMap<String, Integer> counts = new TreeMap<>();
        all.forEach(one -> counts.merge(
                kinds.getOrDefault(one.name(), "as one submission for each file or folder"), 1, Integer::sum));
        return "names read "
                + counts.entrySet().stream()
                        .map(kind -> kind.getKey() + (counts.size() > 1 ? " (" + kind.getValue() + ")" : ""))
                        .collect(Collectors.joining(", and "));
    }

    private static String nameOf(Path entry) {
        return entry.getFileName().toString();
    }

    private static boolean isHidden(String name) {
        return name.startsWith(".") || name.equals("__MACOSX") || DownloadName.isOnlineText(name);
    }
}
