package gossipkit.grading.core.archive;

import gossipkit.grading.remote.host.Limits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.MemoryLimitException;
import org.apache.commons.compress.PasswordRequiredException;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveException;
import org.apache.commons.compress.archivers.ArchiveStreamFactory;
import org.apache.commons.compress.archivers.sevenz.SevenZArchiveEntry;
import org.apache.commons.compress.archivers.sevenz.SevenZFile;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.tukaani.xz.ArrayCache;
import org.tukaani.xz.BasicArrayCache;

/** Unpacks one submitted zip, jar, 7z or tar into memory. Use it only in the child process {@link UnpackHost}. */
final class ArchiveReader {

    /** Other methods of compression need a library that the kit lacks, or allocate what the archive asks for. */
    private static final Set<ZipMethod> ZIP_METHODS =
            Set.of(ZipMethod.STORED, ZipMethod.DEFLATED, ZipMethod.ENHANCED_DEFLATED, ZipMethod.BZIP2);

    private static final String RARE_METHOD =
            "uses a rare method of compression: hand in a zip with the default settings";

    private static final int PATH_CHARS_MAX = 1_000;
    private static final byte[] NOT_READ = {};

    static {
        // Otherwise each of a million empty blocks allocates a dictionary of its own.
        ArrayCache.setDefaultCache(BasicArrayCache.getInstance());
    }

    private final String subjectName;
    private final String path;
    private final UnpackLimit limit;
    private final SortedMap<String, byte[]> files = new TreeMap<>();

    /** @param path where the archive is in the subject; empty if it is the subject */
    ArchiveReader(String subjectName, String path, UnpackLimit limit) {
        this.subjectName = subjectName;
        this.path = path;
        this.limit = limit;
    }

    /**
     * The files by their paths in the subject. Only archives and what may be sources or data have content.
     *
     * @throws UnpackException if it cannot be unpacked, or holds too much
     */
    SortedMap<String, byte[]> read(byte[] archive) throws UnpackException {
        if (archive.length == 0) {
            throw unreadable("is empty: pack your sources again");
        }
        try {
            Optional<Compression> compression = Compression.of(archive);
            unpack(compression.isPresent() ? compression.get().expand(archive, limit) : archive);
            return files;
        } catch (PasswordRequiredException e) {
            throw unreadable("has a password: hand in a zip without one");
        } catch (MemoryLimitException | org.tukaani.xz.MemoryLimitException e) {
            throw unreadable(
                    "needs more than " + UnpackLimit.BYTES_MAX / 1_000_000 + " MB of memory to unpack: hand in a zip");
        } catch (BoundedTar.HeaderTooLarge e) {
            throw unreadable(
                    "has a header of more than " + BoundedTar.HEADER_BYTES_MAX / 1_000_000 + " MB: hand in a zip");
        } catch (IOException | RuntimeException | StackOverflowError damaged) {
            // The archive is in memory, so the cause cannot be a disk error.
            boolean isUnusual = String.valueOf(damaged.getMessage()).startsWith("Unsupported compression method");
            throw unreadable(isUnusual ? RARE_METHOD : "is damaged: pack your sources again");
        }
    }

    private void unpack(byte[] archive) throws IOException, UnpackException {
        switch (format(archive)) {
            case ArchiveStreamFactory.ZIP -> unzip(archive);
            case ArchiveStreamFactory.SEVEN_Z -> unpackSevenZip(archive);
            case ArchiveStreamFactory.TAR -> untar(archive);
            default -> addSingleSource(archive);
        }
    }

    private static String format(byte[] archive) {
        try {
            return ArchiveStreamFactory.detect(new ByteArrayInputStream(archive));
        } catch (ArchiveException unknown) {
            return "";
        }
    }

    /** Adds one compressed source file, such as {@code Gate.java.gz}. */
    private void addSingleSource(byte[] content) throws UnpackException {
        String archiveName = path.isEmpty() ? subjectName : path.substring(path.lastIndexOf('/') + 1);
        String file = archiveName.substring(0, archiveName.lastIndexOf('.'));
        if (!FileKinds.isJava(file)) {
            throw unreadable("is not a zip, jar, 7z or tar archive: hand in a zip");
        }
        files.put(pathInSubject(file), content);
    }

    private void unzip(byte[] archive) throws IOException, UnpackException {
        requireSmallDirectory(archive);
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(archive))
                .get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                if (register(entry)) {
                    unzip(zip, entry);
                }
            }
        }
    }

    /** The library makes an object for each entry before any can be counted. Jars inside add to this count. */
    private void requireSmallDirectory(byte[] zip) throws UnpackException {
        int entries = 0;
        for (int i = 0; i + 3 < zip.length; i++) {
            // These four bytes begin each entry of a zip's central directory.
            entries += zip[i] == 'P' && zip[i + 1] == 'K' && zip[i + 2] == 1 && zip[i + 3] == 2 ? 1 : 0;
        }
        if (entries > 10 * UnpackLimit.FILES_MAX) {
            throw limit.tooManyFiles();
        }
    }

    private void unzip(ZipFile zip, ZipArchiveEntry entry) throws IOException, UnpackException {
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw new PasswordRequiredException(subjectName);
        }
        if (ZIP_METHODS.stream().noneMatch(method -> method.getCode() == entry.getMethod())) {
            throw unreadable(RARE_METHOD);
        }
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            add(entry, in);
            if (in.read() < 0 && in.getChecksum().getValue() != entry.getCrc()) {
                throw new IOException("wrong checksum");
            }
        }
    }

    private void unpackSevenZip(byte[] archive) throws IOException, UnpackException {
        limit.countBytes(SevenZipIndex.expandedSize(archive));
        try (SevenZFile seven = SevenZFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(archive))
                .setDefaultName("unnamed.7z")
                .setUseDefaultNameForUnnamedEntries(true)
                .setMaxMemoryLimitKiB(UnpackLimit.MEMORY_KIB_MAX)
                .get()) {
            for (SevenZArchiveEntry entry = seven.getNextEntry(); entry != null; entry = seven.getNextEntry()) {
                // Files share one compressed stream: even one that is skipped has to be expanded.
                limit.countBytes(entry.getSize());
                if (register(entry)) {
                    files.put(pathInSubject(pathOf(entry)), content(seven, entry));
                }
            }
        }
    }

    private static byte[] content(SevenZFile seven, SevenZArchiveEntry entry) throws IOException {
        byte[] content = new byte[(int) entry.getSize()];
        int filled = 0;
        while (filled < content.length) {
            int read = seven.read(content, filled, content.length - filled);
            if (read < 0) {
                throw new IOException("a file ends too early");
            }
            filled += read;
        }
        return content;
    }

    private void untar(byte[] archive) throws IOException, UnpackException {
        try (TarArchiveInputStream tar = new BoundedTar(archive)) {
            for (ArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (register(entry)) {
                    add(entry, tar);
                }
            }
        }
    }

    /** Counts and lists the entry, and returns whether its content must be read. */
    private boolean register(ArchiveEntry entry) throws UnpackException {
        limit.countFile();
        if (entry.isDirectory() || path.length() + entry.getName().length() > PATH_CHARS_MAX) {
            return false;
        }
        String file = pathOf(entry);
        if (FileKinds.isLibrary(file, entry.getSize()) || escapesRoot(file) || !FileKinds.isAuthored(file)) {
            return false;
        }
        limit.countName(pathInSubject(file));
        // A data file that is too large is not listed, or a test would read it as empty.
        if (FileKinds.mayBeData(file) && !FileKinds.mayHoldSource(file)) {
            return limit.admitsData(entry.getSize());
        }
        files.put(pathInSubject(file), NOT_READ);
        return FileKinds.mayHoldSource(file);
    }

    private void add(ArchiveEntry entry, InputStream in) throws IOException, UnpackException {
        String file = pathOf(entry);
        // Read one byte beyond the limit, so that an oversized source can be detected.
        files.put(
                pathInSubject(file),
                FileKinds.isArchive(file) ? limit.readAll(in) : limit.read(in, Limits.SOURCE_FILE_BYTES + 1));
    }

    /** The entry's path with forward slashes, and without any {@code ./} parts. */
    private static String pathOf(ArchiveEntry entry) {
        return entry.getName().replace('\\', '/').replaceAll("(?<=^|/)(\\./)+", "");
    }

    private static boolean escapesRoot(String file) {
        List<String> parts = Arrays.asList(file.split("/", -1));
        return parts.get(0).isEmpty() || parts.get(0).endsWith(":") || parts.contains("..");
    }

    private String pathInSubject(String file) {
        return path.isEmpty() ? file : path + "/" + file;
    }

    private UnpackException unreadable(String problem) {
        return new UnpackException((path.isEmpty() ? "" : path + " in ") + subjectName + " " + problem);
    }
}
