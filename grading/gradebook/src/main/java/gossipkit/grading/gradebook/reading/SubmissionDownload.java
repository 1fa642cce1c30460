package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.platform.DownloadName;
import gossipkit.grading.gradebook.platform.DownloadNaming;
import gossipkit.grading.gradebook.platform.LearningPlatform;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RosterFormat;
import gossipkit.tests.story.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A folder of submissions, usually downloaded from a learning platform, with its entries grouped by submission.
 *
 * @param uploads the files and folders to grade, by submission name and then by file name
 * @param names the parsed names of each submission's entries, including earlier attempts; the latest comes first
 * @param attempts the files of each attempt whose name tells its time, by submission
 * @param leftOut the entries that are no submissions: receipts, indexes, online text, hidden system files, and the
 *     uploads of Canvas's test student
 */
public record SubmissionDownload(
        SortedMap<String, SortedMap<String, Path>> uploads,
        Map<String, List<DownloadName>> names,
        Map<String, SortedMap<LocalDateTime, Map<String, Path>>> attempts,
        List<String> leftOut) {

    /** The entries may be nested in a folder for the assignment, and then in one for the submissions. */
    private static final int NESTING_MAX = 2;

    private static final Comparator<DownloadName> LATEST_FIRST = Comparator.comparing(
                    (DownloadName name) -> name.attempt().time().orElse(LocalDateTime.MIN))
            .thenComparing(DownloadName::upload, Names.BY_NAME)
            .reversed();

    /** @throws UsageError if the folder cannot be read */
    public static SubmissionDownload in(Path folder, Optional<Roster> roster) {
        SubmissionDownload top = read(folder, roster);
        SubmissionDownload inner = top;
        for (int depth = 0; depth < NESTING_MAX; depth++) {
            inner = inner.onlySubfolder().map(only -> read(only, roster)).orElse(inner);
        }
        return inner.names.size() > 1 ? inner : top;
    }

    /** A download of a single entry. The other names in its folder help to parse the entry's name. */
    public static SubmissionDownload ofEntry(Path entry) {
        Path folder = entry.getParent();
        List<String> siblings = folder != null && Files.isReadable(folder) ? namesOf(entries(folder)) : List.of();
        Map<String, DownloadName> name = new HashMap<>();
        LearningPlatform.nameOf(nameOf(entry), siblings).ifPresent(found -> name.put(nameOf(entry), found));
        return group(List.of(entry), name, List.of());
    }

    private Optional<Path> onlySubfolder() {
        List<Path> rest = uploads.values().stream()
                .flatMap(own -> own.values().stream())
                .filter(entry -> !isIndex(nameOf(entry), List.of(LearningPlatform.values())))
                .toList();
        return rest.stream().findFirst().filter(only -> rest.size() == 1 && names.isEmpty() && isFolder(only));
    }

    private static SubmissionDownload read(Path folder, Optional<Roster> roster) {
        List<Path> entries = entries(folder);
        List<String> visible =
                namesOf(entries).stream().filter(name -> !isHiddenOrText(name)).toList();
        Map<String, DownloadName> names = LearningPlatform.namesOf(visible, roster);
        List<LearningPlatform> platforms =
                names.values().stream().map(DownloadName::platform).distinct().toList();
        Set<String> ofTestStudents = ofTestStudents(names, roster);
        Predicate<String> isSkipped =
                name -> isHiddenOrText(name) || isIndex(name, platforms) || ofTestStudents.contains(name);
        Map<Boolean, List<Path>> skipped =
                entries.stream().collect(Collectors.partitioningBy(entry -> isSkipped.test(nameOf(entry))));
        return group(skipped.get(false), names, namesOf(skipped.get(true)));
    }

    private static Set<String> ofTestStudents(Map<String, DownloadName> names, Optional<Roster> roster) {
        Set<String> numbers =
                roster.flatMap(Roster::format).map(RosterFormat::testStudents).orElse(Set.of());
        return names.keySet().stream()
                .filter(entry -> names.get(entry).id().filter(numbers::contains).isPresent())
                .collect(Collectors.toSet());
    }

    private static SubmissionDownload group(List<Path> entries, Map<String, DownloadName> names, List<String> leftOut) {
        SubmissionDownload download =
                new SubmissionDownload(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), leftOut);
        entries.stream()
                .filter(entry -> names.containsKey(nameOf(entry)))
                .flatMap(entry -> filesOf(entry, names.get(nameOf(entry))).entrySet().stream())
                .sorted(Map.Entry.comparingByValue(LATEST_FIRST))
                .forEach(file -> download.add(file.getKey(), file.getValue()));
        entries.stream()
                .filter(entry -> !names.containsKey(nameOf(entry)))
                .forEach(entry -> download.uploadsOf(nameOf(entry)).put(nameOf(entry), entry));
        return download;
    }

    /** The files in an entry's folder, if the platform has named them one by one; otherwise the entry itself. */
    private static Map<Path, DownloadName> filesOf(Path entry, DownloadName name) {
        Map<Path, DownloadName> files = new LinkedHashMap<>();
        if (isFolder(entry) && entries(entry).stream().allMatch(Files::isRegularFile)) {
            DownloadNaming naming = name.platform().naming();
            entries(entry).stream()
                    .filter(file -> !isHiddenOrText(nameOf(file)))
                    .forEach(file -> naming.readInside(name, nameOf(file)).ifPresent(read -> files.put(file, read)));
        }
        return files.isEmpty() ? Map.of(entry, name) : files;
    }

    private void add(Path entry, DownloadName name) {
        List<DownloadName> all = names.computeIfAbsent(name.submission(), first -> new ArrayList<>());
        all.add(name);
        name.attempt()
                .time()
                .ifPresent(time -> attempts.computeIfAbsent(name.submission(), first -> new TreeMap<>())
                        .computeIfAbsent(time, first -> new TreeMap<>())
                        .put(name.file().orElse(nameOf(entry)), entry));
        if (name.attempt().time().equals(all.get(0).attempt().time())) {
            SortedMap<String, Path> files = uploadsOf(name.submission());
            // An earlier upload of the same file keeps its whole name.
            files.put(name.file().filter(file -> !files.containsKey(file)).orElse(nameOf(entry)), entry);
        }
    }

    private SortedMap<String, Path> uploadsOf(String submission) {
        return uploads.computeIfAbsent(submission, first -> new TreeMap<>());
    }

    /** The submissions, sorted by name. Each gets its own folder for its reports. */
    public List<Submission> submissions() {
        FolderNames folders = new FolderNames(List.of());
        List<Submission> all = new ArrayList<>();
        uploads.forEach((name, files) ->
                all.add(new Submission(name, latestOf(name).flatMap(DownloadName::id), folders.add(name), files)));
        return all;
    }

    /** The name of a submission's latest upload; empty if no platform has named it. */
    public Optional<DownloadName> latestOf(String submission) {
        return names.getOrDefault(submission, List.of()).stream().findFirst();
    }

    private static List<Path> entries(Path folder) {
        try {
            return PathOrder.list(folder, entry -> true);
        } catch (IOException e) {
            throw new UsageError(folder + " cannot be read: " + e.getClass().getSimpleName());
        }
    }

    private static List<String> namesOf(List<Path> entries) {
        return entries.stream().map(SubmissionDownload::nameOf).toList();
    }

    private static String nameOf(Path entry) {
        return entry.getFileName().toString();
    }

    private static boolean isFolder(Path entry) {
        return Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(entry);
    }

    private static boolean isIndex(String name, List<LearningPlatform> platforms) {
        return platforms.stream().anyMatch(platform -> platform.naming().isIndex(name));
    }

    private static boolean isHiddenOrText(String name) {
        return name.startsWith(".")
                || name.equals("__MACOSX")
                || LearningPlatform.textOf(name).isPresent();
    }
}
