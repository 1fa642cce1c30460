package gossipkit.grading.remote.files;

import gossipkit.grading.remote.host.Replaces;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Objects;

/** Replaces the JDK calls that create a Path or a File, so that these point into the in-memory {@link CheckFiles}. */
public final class PathCalls {

    private PathCalls() {}

    @Replaces("java/nio/file/FileSystems.getDefault")
    public static FileSystem fileSystem() {
        return CheckFiles.current();
    }

    @Replaces({"java/nio/file/Path.of", "java/nio/file/Paths.get"})
    public static Path path(String first, String... more) {
        return fileSystem().getPath(first, more);
    }

    @Replaces({"java/nio/file/Path.of", "java/nio/file/Paths.get", "java/io/File.<init>"})
    public static Path path(URI uri) {
        return path(uri.getPath());
    }

    /** The check's file with the name of that String, File or Path. */
    @Replaces("java/io/File.<init>")
    public static Path pathOf(Object file) {
        String name = file.toString();
        boolean isJdkFileOrPath =
                !(file instanceof String) && file.getClass().getModule().isNamed();
        return path(isJdkFileOrPath ? name.replace(File.separatorChar, '/') : name);
    }

    @Replaces("java/io/File.<init>")
    public static Path child(Object parent, String name) {
        return parent == null ? path(name) : path(parent + "/" + Objects.requireNonNull(name));
    }

    @Replaces("java/nio/file/Path.toFile")
    public static File file(Path path) {
        return new MemoryFile(path);
    }

    @Replaces("java/nio/file/Path.toUri")
    public static URI uri(Path path) {
        return URI.create("file://" + path.toUri().getRawPath());
    }

    @Replaces("java/io/File.separator")
    public static String separator() {
        return "/";
    }

    @Replaces("java/io/File.separatorChar")
    public static char separatorChar() {
        return '/';
    }

    @Replaces("java/nio/file/Files.createTempFile")
    public static Path temporaryFile(Path folder, String prefix, String suffix, FileAttribute<?>... attributes)
            throws IOException {
        return Files.createFile(CheckFiles.temporary(folder, prefix, suffix), attributes);
    }

    @Replaces("java/nio/file/Files.createTempFile")
    public static Path temporaryFile(String prefix, String suffix, FileAttribute<?>... attributes) throws IOException {
        return temporaryFile(path(CheckFiles.TEMPORARY), prefix, suffix, attributes);
    }

    @Replaces("java/io/File.createTempFile")
    public static File createTempFile(String prefix, String suffix, File folder) throws IOException {
        return file(folder == null ? temporaryFile(prefix, suffix) : temporaryFile(pathOf(folder), prefix, suffix));
    }

    @Replaces("java/io/File.createTempFile")
    public static File createTempFile(String prefix, String suffix) throws IOException {
        return createTempFile(prefix, suffix, null);
    }

    @Replaces("java/nio/file/Files.createTempDirectory")
    public static Path temporaryFolder(Path parent, String prefix, FileAttribute<?>... attributes) throws IOException {
        return Files.createDirectory(CheckFiles.temporary(parent, prefix, ""), attributes);
    }

    @Replaces("java/nio/file/Files.createTempDirectory")
    public static Path temporaryFolder(String prefix, FileAttribute<?>... attributes) throws IOException {
        return temporaryFolder(path(CheckFiles.TEMPORARY), prefix, attributes);
    }

    /** JUnit 4 would make this folder by reflection. */
    @Replaces("org/junit/rules/TemporaryFolder.createTemporaryFolderIn")
    public static File junitFolder(File parent) throws IOException {
        return file(parent == null ? temporaryFolder("junit") : temporaryFolder(pathOf(parent), "junit"));
    }

    /** Moves a test's File or Path argument, which JUnit may have made from a string, into the check's files. */
    public static Object adopted(Object file) {
        // Only the JDK's classes are in a named module, so any other file is in memory already.
        if (file == null || !file.getClass().getModule().isNamed()) {
            return file;
        }
        return file instanceof File ? file(pathOf(file)) : pathOf(file);
    }
}
