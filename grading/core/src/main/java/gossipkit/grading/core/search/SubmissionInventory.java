package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.archive.UnpackException;
import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SourceScanCache;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Lists a submission's Java files, also those inside archives, and the files that cannot be opened. */
final class SubmissionInventory {

    /** Limits the nesting, since an archive can contain itself. */
    private static final int DEPTH_MAX = 4;

    private static final int TYPES_MAX = 100_000;

    /** Parsing this many bytes takes a few seconds. The whole kit has less than a third as many. */
    private static final int JAVA_BYTES_MAX = 25_000_000;

    /** This many bytes show whether a file with another extension is Java. */
    private static final int BEGINNING_BYTES = 8_192;

    /** This folder reveals a copy of the whole kit. The {@code KIT_FOLDERS} beside it are then skipped. */
    private static final String KIT_SOURCES = "exercise/src/main/java/gossipkit/";

    private static final List<String> KIT_FOLDERS = List.of("solution/src/", "mutants/", "tests/", "grading/");

    private final String name;
    private final SourceTree top;
    private final UploadOrder order;
    private final UnpackLimit unpackLimit;
    private final UnpackLimit readLimit;
    private final SourceScanCache scans;
    private final List<SourceFile> sources = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private final SortedMap<String, SourceTree> data = new TreeMap<>();
    private final SortedMap<String, SourceTree> unopened = new TreeMap<>();
    private final SortedMap<String, Ungradable> problems = new TreeMap<>();
    private Optional<String> projectList = Optional.empty();
    private int typeCount;
    private int outlinedBytes;

    /** Lists the files outside archives. {@code uploads} is as in {@link Submission}. */
    SubmissionInventory(String name, Map<String, Path> uploads) throws IOException, Ungradable {
        this(name, uploads, new UnpackLimit(name));
    }

    SubmissionInventory(String name, SourceTree top) throws IOException, Ungradable {
        this(name, top, new UnpackLimit(name), new SourceScanCache());
    }

    private SubmissionInventory(String name, Map<String, Path> uploads, UnpackLimit unpackLimit)
            throws IOException, Ungradable {
        this(name, treeOf(name, uploads, unpackLimit), unpackLimit, new SourceScanCache());
    }

    /** {@code top} holds the files outside archives. The versions of a project share {@code scans}. */
    SubmissionInventory(String name, SourceTree top, UnpackLimit unpackLimit, SourceScanCache scans)
            throws IOException, Ungradable {
        this.name = name;
        this.unpackLimit = unpackLimit;
        this.readLimit = new UnpackLimit(name);
        this.scans = scans;
        this.top = top;
        this.order = new UploadOrder(top);
        add(top, 0);
    }

    private static SourceTree treeOf(String name, Map<String, Path> uploads, UnpackLimit limit)
            throws IOException, Ungradable {
        String first = uploads.keySet().iterator().next();
        return uploads.size() == 1 ? SourceTree.at(first, uploads.get(first), limit) : new FileTree(name, uploads);
    }

    /**
     * Opens archives level by level, but only those that may hold the code to grade. So libraries and old versions
     * beside that code cost no time, and cannot exceed a limit.
     */
    void openArchives(Predicate<SourceFile> isCodeToGrade) throws IOException, Ungradable {
        for (int depth = 1; depth <= DEPTH_MAX + 1; depth++) {
            List<SourceFile> found = sources.stream()
                    .filter(isCodeToGrade)
                    .limit(Limits.SOURCE_FILES)
                    .toList();
            boolean areUploads = depth == 1 && top.holdsUploads();
            List<String> toOpen = unopened.keySet().stream()
                    .filter(path -> areUploads || found.stream().allMatch(one -> order.isLater(path, one.path())))
                    // A jar is usually a library, and must not use up the limit before other archives are read.
                    .sorted(Comparator.comparing(path -> path.endsWith(".jar")))
                    .toList();
            for (String path : toOpen) {
                open(path, unopened.remove(path), depth);
            }
        }
    }

    String name() {
        return name;
    }

    SourceScanCache scans() {
        return scans;
    }

    UploadOrder order() {
        return order;
    }

    List<SourceFile> sources() {
        return sources;
    }

    /** The paths of the files that are neither Java nor archives. */
    List<String> others() {
        return others;
    }

    /** The paths of the data files, from which a parameterised test may read its rows. */
    Set<String> dataPaths() {
        return data.keySet();
    }

    /** The data file that is a handout's {@link ProjectPlace#FILE}. Of several, it is the outermost. */
    Optional<String> projectList() {
        return projectList;
    }

    /** The content of a data file. Empty if it is too large, or a link, which might lead out of the submission. */
    Optional<byte[]> readData(String path, int bytesMax) throws IOException {
        try {
            return Optional.of(data.get(path).read(path, bytesMax + 1)).filter(bytes -> bytes.length <= bytesMax);
        } catch (Ungradable link) {
            return Optional.empty();
        }
    }

    /** The paths of the archives that there was no need to open. */
    Set<String> closed() {
        return unopened.keySet();
    }

    /** Why a file or archive cannot be opened, by its path. */
    Map<String, Ungradable> problems() {
        return problems;
    }

    private void open(String path, SourceTree outer, int depth) throws IOException, Ungradable {
        if (depth > DEPTH_MAX) {
            problems.put(
                    path,
                    new Ungradable(
                            Verdict.UNREADABLE,
                            name,
                            name + " has archives nested too deep, more than " + DEPTH_MAX
                                    + " levels: hand in one zip with the .java files in it"));
            return;
        }
        SourceTree inner;
        try {
            byte[] archive = outer.read(path, unpackLimit.bytesLeft() + 1);
            inner = new ArchiveTree(name, path, archive, outer instanceof ArchiveTree, unpackLimit);
        } catch (Ungradable why) {
            problems.put(path, why);
            return;
        }
        add(inner, depth);
    }

    private void add(SourceTree tree, int depth) throws IOException, Ungradable {
        List<String> paths = tree.files();
        projectList = projectList.or(() ->
                paths.stream().filter(SubmissionInventory::isProjectList).min(Comparator.comparingInt(String::length)));
        projectList.ifPresent(path -> data.putIfAbsent(path, tree));
        for (String path : withoutKitFiles(paths)) {
            if (FileKinds.mayBeData(path)) {
                data.put(path, tree);
            }
            if (FileKinds.isArchive(path)) {
                unopened.put(path, tree);
            } else if (FileKinds.mayBeSource(path)) {
                scan(tree, path, depth);
            } else {
                others.add(path);
            }
        }
    }

    private void scan(SourceTree tree, String path, int depth) throws IOException, Ungradable {
        byte[] bytes;
        try {
            bytes = tree.read(path, Limits.SOURCE_FILE_BYTES);
        } catch (Ungradable why) {
            problems.put(path, why);
            return;
        }
        try {
            readLimit.countBytes(bytes.length);
        } catch (UnpackException tooMuch) {
            throw new Ungradable(name, tooMuch);
        }
        byte[] beginning = Arrays.copyOf(bytes, Math.min(bytes.length, BEGINNING_BYTES));
        if (!FileKinds.isJava(path) && !outline(beginning).beginsLikeJava()) {
            others.add(path);
            return;
        }
        if (TextFile.isUnmarkedUtf16(TextFile.decode(beginning))) {
            problems.put(path, new Ungradable(Verdict.NOT_COMPILED, name, path + " " + TextFile.UNMARKED_UTF_16));
            return;
        }
        SourceOutline outline = outline(bytes).savedAs(path);
        typeCount += outline.types().size();
        if (typeCount > TYPES_MAX) {
            throw new Ungradable(name, readLimit.tooMuch("more than " + TYPES_MAX + " classes"));
        }
        sources.add(new SourceFile(path, tree, depth, outline));
    }

    private SourceOutline outline(byte[] bytes) throws Ungradable {
        outlinedBytes += bytes.length;
        if (outlinedBytes > JAVA_BYTES_MAX) {
            throw new Ungradable(name, readLimit.tooMuch("more than " + JAVA_BYTES_MAX / 1_000_000 + " MB of sources"));
        }
        return scans.outline(bytes);
    }

    /** Drops the {@code KIT_FOLDERS} of a copy of the kit, and the {@code grading} folder of a project's handout. */
    private static List<String> withoutKitFiles(List<String> paths) {
        Set<String> folders = new HashSet<>();
        paths.stream()
                .filter(path -> ("/" + path).contains("/" + KIT_SOURCES))
                .map(path -> path.substring(0, ("/" + path).indexOf("/" + KIT_SOURCES)))
                .forEach(root -> KIT_FOLDERS.forEach(folder -> folders.add(root + folder)));
        paths.stream()
                .filter(SubmissionInventory::isProjectList)
                .forEach(path -> folders.add(path.substring(0, path.lastIndexOf('/') + 1)));
        return paths.stream().filter(path -> !isInAny(path, folders)).toList();
    }

    private static boolean isProjectList(String path) {
        return ("/" + path).endsWith("/" + ProjectPlace.FILE);
    }

    private static boolean isInAny(String path, Set<String> folders) {
        return IntStream.range(0, path.length())
                .anyMatch(i -> path.charAt(i) == '/' && folders.contains(path.substring(0, i + 1)));
    }
}
