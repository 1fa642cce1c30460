package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Sources in a folder. Links in it are not followed: a submission is what is in its folder. */
final class FolderTree implements SourceTree {

    /** Is in the name of each file and folder of Moodle's download. */
    private static final String MOODLE = "_assignsubmission_file";

    private final String name;
    private final Path root;
    private final Predicate<String> wanted;

    /** A name that is no valid text in this locale does not lead back to its file. */
    private final SortedMap<String, Path> walked = new TreeMap<>();

    /**
     * @param name the subject's name, for the reason if it cannot be graded
     * @param folder the folder, possibly through a link
     * @throws IOException if it cannot be read
     */
    FolderTree(String name, Path folder) throws IOException {
        this(name, folder, any -> true);
    }

    /** @param wanted chooses among the paths of its files */
    FolderTree(String name, Path folder, Predicate<String> wanted) throws IOException {
        this.wanted = wanted;
        this.name = name;
        this.root = folder.toRealPath();
    }

    @Override
    public List<String> files() throws IOException, Ungradable {
        Walk walk = new Walk();
        Files.walkFileTree(root, walk);
        if (walk.seen > UnpackLimit.FILES_MAX) {
            throw new Ungradable(
                    Verdict.UNREADABLE,
                    name,
                    name + " holds more than " + UnpackLimit.FILES_MAX + " files: name a smaller folder");
        }
        return List.copyOf(walked.keySet());
    }

    @Override
    public byte[] read(String path, int bytesMax) throws IOException, Ungradable {
        Path file = walked.get(path);
        if (!Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .isRegularFile()) {
            throw new Ungradable(
                    Verdict.UNREADABLE,
                    name,
                    path + " in " + name + " is a link or a pipe: replace it with the real file");
        }
        return SourceTree.firstBytes(file, bytesMax);
    }

    @Override
    public boolean holdsUploads() {
        return String.valueOf(root.getFileName()).contains(MOODLE);
    }

    private final class Walk extends SimpleFileVisitor<Path> {

        private int seen;

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            boolean skipped = !folder.equals(root)
                    && FileKinds.isLeftover(folder.getFileName().toString());
            return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            String path = PathOrder.nameIn(root, file);
            if (FileKinds.isAuthored(path) && wanted.test(path)) {
                walked.put(path, file);
            }
            return ++seen > UnpackLimit.FILES_MAX ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException why) throws IOException {
            if (file.equals(root) || !FileKinds.isLeftover(file.getFileName().toString())) {
                throw why;
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
