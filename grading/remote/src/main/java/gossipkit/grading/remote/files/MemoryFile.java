package gossipkit.grading.remote.files;

import java.io.File;
import java.io.FileFilter;
import java.io.FilenameFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces {@link File} with a file in the in-memory {@link CheckFiles}. The JDK sees an invalid path, so neither an
 * inherited method nor a library that gets this object reaches the real file of that name.
 */
public class MemoryFile extends File {

    private static final long serialVersionUID = 1L;
    private static final String INVALID_PATH = "\0";

    private final String name;

    private interface Operation<T> {
        T on(Path path) throws IOException;
    }

    @SuppressWarnings("this-escape")
    public MemoryFile(Path path) {
        super(INVALID_PATH);
        // The JDK looks at the path once, and remembers that it is invalid.
        super.exists();
        name = path.toString();
    }

    /** Empty after an I/O error, since the methods of File report failures by their results and do not throw. */
    private <T> Optional<T> attempt(Operation<T> operation) {
        try {
            return Optional.of(operation.on(toPath()));
        } catch (IOException failed) {
            return Optional.empty();
        }
    }

    @Override
    public final String getPath() {
        // The name is still null while the constructor calls super.exists().
        return name == null ? INVALID_PATH : name;
    }

    @Override
    public Path toPath() {
        return PathCalls.path(name);
    }

    @Override
    public String getName() {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    @Override
    public String getParent() {
        return Objects.toString(toPath().getParent(), null);
    }

    @Override
    public File getParentFile() {
        return getParent() == null ? null : new MemoryFile(toPath().getParent());
    }

    @Override
    public boolean isAbsolute() {
        return toPath().isAbsolute();
    }

    @Override
    public String getAbsolutePath() {
        return getAbsoluteFile().getPath();
    }

    @Override
    public File getAbsoluteFile() {
        return new MemoryFile(toPath().toAbsolutePath());
    }

    @Override
    public String getCanonicalPath() {
        return getCanonicalFile().getPath();
    }

    @Override
    public File getCanonicalFile() {
        return new MemoryFile(toPath().toAbsolutePath().normalize());
    }

    @Override
    public boolean exists() {
        return !name.isEmpty() && Files.exists(toPath());
    }

    @Override
    public boolean canRead() {
        return exists();
    }

    @Override
    public boolean canWrite() {
        return exists();
    }

    @Override
    public boolean isDirectory() {
        return exists() && Files.isDirectory(toPath());
    }

    @Override
    public boolean isFile() {
        return Files.isRegularFile(toPath());
    }

    @Override
    public boolean isHidden() {
        return getName().startsWith(".");
    }

    @Override
    public long length() {
        return attempt(Files::size).orElse(0L);
    }

    @Override
    public long lastModified() {
        return attempt(Files::getLastModifiedTime).map(FileTime::toMillis).orElse(0L);
    }

    @Override
    public boolean setLastModified(long millis) {
        return attempt(path -> Files.setLastModifiedTime(path, FileTime.fromMillis(millis)))
                .isPresent();
    }

    @Override
    public boolean createNewFile() throws IOException {
        return !exists() && Files.exists(Files.createFile(toPath()));
    }

    @Override
    public boolean delete() {
        return attempt(Files::deleteIfExists).orElse(false);
    }

    @Override
    public boolean mkdir() {
        return attempt(Files::createDirectory).isPresent();
    }

    @Override
    public boolean renameTo(File target) {
        return attempt(path -> Files.move(path, PathCalls.pathOf(target), StandardCopyOption.REPLACE_EXISTING))
                .isPresent();
    }

    @Override
    public String[] list() {
        return list(null);
    }

    @Override
    public String[] list(FilenameFilter filter) {
        File[] files = listFiles(filter);
        return files == null ? null : Stream.of(files).map(File::getName).toArray(String[]::new);
    }

    @Override
    public File[] listFiles() {
        return listFiles(file -> true);
    }

    @Override
    public File[] listFiles(FilenameFilter filter) {
        return listFiles(file -> filter == null || filter.accept(this, file.getName()));
    }

    @Override
    public File[] listFiles(FileFilter filter) {
        try (Stream<Path> paths = Files.list(toPath())) {
            return paths.map(MemoryFile::new)
                    .filter(file -> filter == null || filter.accept(file))
                    .toArray(File[]::new);
        } catch (IOException noFolder) {
            return null;
        }
    }
}
