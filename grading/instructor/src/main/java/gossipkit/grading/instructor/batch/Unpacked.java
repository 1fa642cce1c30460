package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.input.BoundedInputStream;

/** The temporary copies that a batch grades: the files of a downloaded zip, and those of commits. */
public final class Unpacked implements AutoCloseable {

    private static final int FILES_MAX = 500_000;
    private static final long BYTES_MAX = 4_000_000_000L;

    private final List<TemporaryFolder> folders = new ArrayList<>();

    /** Whether that is a download that is still packed. */
    public static boolean isZip(Path path) {
        return Files.isRegularFile(path)
                && path.toString().toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    /**
     * The folder itself, or a temporary one with the files of a zip.
     *
     * @throws UsageError if the zip is damaged or too large
     */
    public Path folderOf(Path download) {
        if (!isZip(download)) {
            return download;
        }
        Path folder = newFolder();
        try (ZipFile zip = open(download)) {
            if (zip.size() > FILES_MAX
                    || zip.stream().mapToDouble(ZipEntry::getSize).sum() > BYTES_MAX) {
                throw new ZipException("it holds more than " + FILES_MAX + " files or 4 GB");
            }
            for (ZipEntry entry : Collections.list(zip.entries())) {
                extract(zip, entry, folder);
            }
            try (Stream<Path> files = Files.walk(folder)) {
                files.forEach(file -> file.toFile().deleteOnExit());
            }
            return folder;
        } catch (IOException | IllegalArgumentException e) {
            String why = e instanceof FileSystemException refusal ? FileErrors.reason(refusal) : e.getMessage();
            throw new UsageError(
                    download + " cannot be unpacked (" + Harmless.line(String.valueOf(why), Harmless.CHARS_MAX)
                            + "): download it again, or unpack it and name the folder",
                    e);
        }
    }

    /** Names that are not UTF-8 are in the format's original code page. */
    private static ZipFile open(Path download) throws IOException {
        try {
            return new ZipFile(download.toFile());
        } catch (ZipException perhapsNotUtf8) {
            return new ZipFile(download.toFile(), Charset.forName("IBM437"));
        }
    }

    private static void extract(ZipFile zip, ZipEntry entry, Path folder) throws IOException {
        String name = entry.getName().replace('\\', '/');
        Path file = folder.resolve("./" + name);
        if (List.of(name.split("/")).contains("..")) {
            throw new ZipException(name + " leads out of its folder");
        }
        Files.createDirectories((name.endsWith("/") ? file : file.getParent()).normalize());
        if (!name.endsWith("/")) {
            try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                Files.copy(
                        BoundedInputStream.builder()
                                .setInputStream(in)
                                .setMaxCount(entry.getSize())
                                .get(),
                        file);
                if (in.getChecksum().getValue() != entry.getCrc()) {
                    throw new ZipException(name + " is damaged");
                }
            }
        }
    }

    /** A batch that is interrupted may end before {@link #close}, so files are also marked for deletion at exit. */
    Path newFolder() {
        TemporaryFolder folder = TemporaryFolder.create("submissions");
        folder.path().toFile().deleteOnExit();
        folders.add(folder);
        return folder.path();
    }

    @Override
    public void close() {
        folders.forEach(TemporaryFolder::close);
    }
}
