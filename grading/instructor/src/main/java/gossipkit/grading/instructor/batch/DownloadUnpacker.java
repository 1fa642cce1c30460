package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.Submission;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.IOUtils;

/** Unpacks a platform's zip of submissions into a temporary folder for a batch. Closing deletes the folder. */
public final class DownloadUnpacker implements AutoCloseable {

    private static final int FILES_MAX = 500_000;
    private static final long BYTES_MAX = 4_000_000_000L;
    private static final int NAME_BYTES_MAX = 255;
    private static final int NAME_END_CHARS = 30;
    private static final int HASH_CHARS = 8;

    private final List<TemporaryFolder> folders = new ArrayList<>();
    private final Map<Path, String> damageByFile = new LinkedHashMap<>();

    public static boolean isZip(Path path) {
        return Files.isRegularFile(path)
                && path.toString().toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    /** Unpacks a zip, or returns any other path unchanged. A damaged or oversized zip is a {@link UsageError}. */
    public Path folderOf(Path download) {
        if (!isZip(download)) {
            return download;
        }
        Path folder = newFolder().normalize();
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
            throw new UsageError(
                    failureText(download.toString(), e) + ": download it again, or unpack it and name the folder", e);
        }
    }

    private static String failureText(String name, Exception cause) {
        String why = cause instanceof FileSystemException refusal ? FileErrors.reason(refusal) : cause.getMessage();
        return Harmless.line(name, Harmless.CHARS_MAX) + " cannot be unpacked ("
                + Harmless.line(String.valueOf(why), Harmless.CHARS_MAX) + ")";
    }

    /** Why a file that may hold sources of the submission could not be unpacked; empty if all could. */
    Optional<String> damageIn(Submission submission) {
        return damageByFile.keySet().stream()
                .filter(file -> submission.uploads().values().stream().anyMatch(file::startsWith))
                .findFirst()
                .map(damageByFile::get);
    }

    /** If the entries' names are not UTF-8, reads them in the zip format's original code page. */
    private static ZipFile open(Path download) throws IOException {
        try {
            return new ZipFile(download.toFile());
        } catch (ZipException perhapsNotUtf8) {
            return new ZipFile(download.toFile(), Charset.forName("IBM437"));
        }
    }

    /** Throws only if a top-level file or folder cannot be created. Other lost sources go to {@link #damageIn}. */
    private void extract(ZipFile zip, ZipEntry entry, Path folder) throws IOException {
        String name = entry.getName().replace('\\', '/');
        Path file = folder;
        try {
            for (String part : name.split("/")) {
                Files.createDirectories(file);
                if (part.equals("..")) {
                    throw new ZipException(name + " leads out of its folder");
                }
                file = resolve(file, shortened(part));
            }
            if (name.endsWith("/")) {
                Files.createDirectories(file);
            } else {
                copy(zip, entry, file);
            }
        } catch (IOException e) {
            if (file.equals(folder) || file.getParent().equals(folder) && !Files.exists(file)) {
                throw e;
            }
            if (FileKinds.mayHoldSource(name)) {
                damageByFile.put(file, failureText(name, e) + ": download it again, or unpack the download yourself");
            }
        }
    }

    /** Shortens an overlong name. Keeps the start, which may name the learner, and the end with the file's type. */
    private static String shortened(String name) {
        if (name.getBytes(StandardCharsets.UTF_8).length <= NAME_BYTES_MAX) {
            return name;
        }
        String end = "~" + new Sha256().addPart(name).hex().substring(0, HASH_CHARS)
                + name.substring(name.offsetByCodePoints(name.length(), -NAME_END_CHARS));
        CharBuffer start = CharBuffer.wrap(name);
        ByteBuffer room = ByteBuffer.allocate(NAME_BYTES_MAX - end.getBytes(StandardCharsets.UTF_8).length);
        StandardCharsets.UTF_8.newEncoder().encode(start, room, true);
        return start.flip() + end;
    }

    /** Replaces illegal characters: Windows forbids some, and Java in the C locale all beyond ASCII. */
    private static Path resolve(Path folder, String name) {
        try {
            return folder.resolve("./" + name).normalize();
        } catch (InvalidPathException e) {
            return folder.resolve(name.replaceAll("[^ -~]|[<>:\"|?*]| $", "~"));
        }
    }

    private static void copy(ZipFile zip, ZipEntry entry, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
                CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            IOUtils.copyLarge(in, out, 0, entry.getSize());
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("it is damaged");
            }
        } catch (FileAlreadyExistsException e) {
            throw new IOException("another file has the same name", e);
        }
    }

    /** A batch that is interrupted may end before {@link #close}, so files are also marked for deletion at exit. */
    private Path newFolder() {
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
