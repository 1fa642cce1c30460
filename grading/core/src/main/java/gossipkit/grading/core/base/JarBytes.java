package gossipkit.grading.core.base;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Packs files into a jar. The same files always give the same bytes. */
public final class JarBytes {

    private static final LocalDateTime FIXED_ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    private JarBytes() {}

    /** The jar is not compressed, because another JDK may compress to other bytes. */
    public static byte[] of(SortedMap<String, byte[]> entries) throws IOException {
        return of(entries, Deflater.NO_COMPRESSION);
    }

    /** Compresses with a level of {@link Deflater}. The bytes then depend on the JDK. */
    public static byte[] of(SortedMap<String, byte[]> entries, int level) throws IOException {
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(jar)) {
            zip.setLevel(level);
            for (Map.Entry<String, byte[]> file : withFolders(entries).entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(FIXED_ENTRY_TIME);
                zip.putNextEntry(entry);
                zip.write(file.getValue());
            }
        }
        return jar.toByteArray();
    }

    public static SortedMap<String, byte[]> entriesOf(byte[] jar) throws IOException {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), zip.readAllBytes());
            }
        }
        return entries;
    }

    /** Adds an entry for each folder. Without it, a class path scan finds no classes in the package. */
    private static SortedMap<String, byte[]> withFolders(SortedMap<String, byte[]> entries) {
        SortedMap<String, byte[]> all = new TreeMap<>(entries);
        for (String path : entries.keySet()) {
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                all.put(path.substring(0, slash + 1), new byte[0]);
            }
        }
        return all;
    }
}
