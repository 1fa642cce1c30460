package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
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
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.IOUtils;

/** Unpacks a platform's zip of submissions into a temporary folder for a batch. Closing deletes the folder. */
public final class DownloadUnpacker implements AutoCloseable {

    private static final int FILES_MAX = 500_000;
    private static final long BYTES_MAX = 4_000_000_000L;
    private static final int NAME_BYTES_MAX = 255;
    private static final int NAME_END_CHARS = 30;
    private static final int HASH_CHARS = 8;

    /** The zip format's default for names. Windows Explorer writes it, or a close relative. */
    private static final Charset OEM_CODE_PAGE = Charset.forName("IBM437");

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
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
            if (entries.stream().mapToDouble(ZipArchiveEntry::getSize).sum() > BYTES_MAX) {
                throw new ZipException("it holds more than 4 GB");
            }
            for (ZipArchiveEntry entry : entries) {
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

    /**
     * commons-compress makes an object for each entry before any can be counted, so the JDK looks first. It also
     * refuses a password, and methods of compression that allocate what the archive asks for.
     */
    private static ZipFile open(Path download) throws IOException {
        try (var zip = new java.util.zip.ZipFile(download.toFile(), OEM_CODE_PAGE)) {
            if (zip.size() > FILES_MAX) {
                throw new ZipException("it holds more than " + FILES_MAX + " files");
            }
        }
        return ZipFile.builder().setPath(download).get();
    }

    /** The library knows a name's encoding only if the zip declares it. macOS writes UTF-8 without saying so. */
    private static String nameOf(ZipArchiveEntry entry) {
        return entry.getNameSource() == ZipArchiveEntry.NameSource.NAME
                ? TextFile.decode(entry.getRawName(), OEM_CODE_PAGE)
                : entry.getName();
    }

    /** Throws only if a top-level file or folder cannot be created. Other lost sources go to {@link #damageIn}. */
    private void extract(ZipFile zip, ZipArchiveEntry entry, Path folder) throws IOException {
        String name = nameOf(entry).replace('\\', '/');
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

    private static void copy(ZipFile zip, ZipArchiveEntry entry, Path file) throws IOException {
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
