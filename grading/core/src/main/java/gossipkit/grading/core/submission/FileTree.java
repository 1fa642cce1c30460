package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Verdict;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sources on the disk: a folder, or single uploads without what lies beside them. Links in a folder are not followed: a
 * submission is what is in its folder.
 */
final class FileTree implements SourceTree {

    /** Is in the name of each file and folder of Moodle's download. */
    private static final String MOODLE = "_assignsubmission_file";

    /** Canvas writes {@code byronada_4711_99001_Gate.java}: the number before the file is that of the upload. */
    private static final Pattern UPLOAD_ID = Pattern.compile("_(\\d{1,18})_$");

    private final String name;
    private final Map<String, Path> uploads;
    private final boolean holdsUploads;

    /** A name that is no valid text in this locale does not lead back to its file. */
    private final SortedMap<String, Path> files = new TreeMap<>();

    /**
     * Lists a folder.
     *
     * @param name the subject's name, for the reason if it cannot be graded
     * @param folder the folder, possibly through a link
     */
    FileTree(String name, Path folder) throws IOException, Ungradable {
        this.name = name;
        this.uploads = Map.of();
        this.holdsUploads = String.valueOf(folder.toRealPath().getFileName()).contains(MOODLE);
        addFolder("", folder);
    }

    /** @param uploads where each is, by the name that its author gave it; an archive may have been unpacked to a folder */
    FileTree(String name, Map<String, Path> uploads) throws IOException, Ungradable {
        this.name = name;
        this.uploads = uploads;
        this.holdsUploads = true;
        for (Map.Entry<String, Path> upload : uploads.entrySet()) {
            if (Files.isDirectory(upload.getValue())) {
                addFolder(upload.getKey() + "/", upload.getValue());
            } else {
                files.put(upload.getKey(), upload.getValue());
            }
        }
    }

    private void addFolder(String prefix, Path folder) throws IOException, Ungradable {
        Walk walk = new Walk(folder.toRealPath(), prefix);
        Files.walkFileTree(walk.root, walk);
        if (walk.seen > FILES_MAX) {
            throw new Ungradable(
                    Verdict.UNREADABLE, name, name + " holds more than " + FILES_MAX + " files: name a smaller folder");
        }
    }

    @Override
    public List<String> files() {
        return List.copyOf(files.keySet());
    }

    @Override
    public byte[] read(String path, int bytesMax) throws IOException, Ungradable {
        Path file = files.get(path);
        if (!uploads.containsKey(path)
                && !Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                        .isRegularFile()) {
            String inFolder = uploads.isEmpty() ? path : path.substring(path.indexOf('/') + 1);
            throw new Ungradable(
                    Verdict.UNREADABLE,
                    name,
                    inFolder + " in " + name + " is a link or a pipe: replace it with the real file");
        }
        return SourceTree.firstBytes(file, bytesMax);
    }

    @Override
    public boolean holdsUploads() {
        return holdsUploads;
    }

    /** Of two uploads with one name, one is listed under its whole name: that ends in the name of the other. */
    @Override
    public OptionalLong uploadId(String file) {
        if (!uploads.containsKey(file)) {
            return OptionalLong.empty();
        }
        String downloaded = uploads.get(file).getFileName().toString();
        return Stream.concat(Stream.of(file), uploads.keySet().stream())
                .filter(downloaded::endsWith)
                .map(given -> UPLOAD_ID.matcher(downloaded.substring(0, downloaded.length() - given.length())))
                .filter(Matcher::find)
                .mapToLong(id -> Long.parseLong(id.group(1)))
                .findFirst();
    }

    private final class Walk extends SimpleFileVisitor<Path> {

        private final Path root;
        private final String prefix;
        private int seen;

        Walk(Path root, String prefix) {
            this.root = root;
            this.prefix = prefix;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            boolean skipped = !folder.equals(root)
                    && SourceTree.isLeftover(folder.getFileName().toString());
            return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            String path = PathOrder.nameIn(root, file);
            if (SourceTree.isAuthored(path)) {
                files.put(prefix + path, file);
            }
            return ++seen > FILES_MAX ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException why) throws IOException {
            if (file.equals(root) || !SourceTree.isLeftover(file.getFileName().toString())) {
                throw why;
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
