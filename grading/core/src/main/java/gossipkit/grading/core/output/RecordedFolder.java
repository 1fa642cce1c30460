package gossipkit.grading.core.output;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.commons.io.function.IOConsumer;

/**
 * A folder with a command's output. It records the checksum of each file that the kit writes. Any other content is
 * copied to the {@link Backups} before it is replaced or deleted.
 *
 * <p>A file's name may have slashes. The folder is made at the first write. All methods throw a {@link UsageError} if
 * they cannot read or write.
 */
public final class RecordedFolder {

    public static final String RECORD = ".gossipkit.sha256";

    private final Path output;
    private final Path folder;
    private final Path record;
    private final Backups backups;

    public RecordedFolder(Path folder, Backups backups) {
        this(folder, folder, folder.resolve(RECORD), backups);
    }

    RecordedFolder(Path output, Path folder, Path record, Backups backups) {
        this.output = output;
        this.folder = folder;
        this.record = record;
        this.backups = backups;
    }

    public Path path() {
        return folder;
    }

    /** A folder in this one with a record of its own, which it keeps if it is moved. */
    public RecordedFolder folder(String name) {
        return new RecordedFolder(
                output, folder.resolve(name), folder.resolve(name).resolve(RECORD), backups);
    }

    public boolean hasRecord() {
        return Files.exists(record);
    }

    /** Whether the file is there, and the kit wrote it, and it is not known to be edited. */
    public boolean hasOwn(String name) {
        SortedSet<String> recorded = Checksums.read(record).get(name);
        return isFile(name) && (recorded.contains(Checksums.UNKNOWN) || recorded.contains(checksumOf(name)));
    }

    /** Whether writing that text would replace what somebody may have typed. */
    public boolean wouldLose(String name, String text) {
        return isFile(name)
                && isUnrecorded(
                        name, Checksums.read(record), new Sha256().add(text).hex());
    }

    /** Those of the names that are taken by something that the kit has not written, and that is not empty. */
    public List<String> strangers(Collection<String> names) {
        Checksums checksums = Checksums.read(record);
        return names.stream()
                .filter(name -> checksums.get(name).isEmpty() && isTaken(folder.resolve(name)))
                .toList();
    }

    /** Stops a command before it writes, if somebody else's file has one of those names. */
    public void requireFree(Collection<String> names) {
        strangers(names).stream().findFirst().ifPresent(name -> {
            throw new UsageError("nothing written: " + folder.resolve(name) + " is in the way, and the kit does not"
                    + " recognise it as its own. Move it, or name another place for the output");
        });
    }

    /** Records files that an earlier release has written, with the checksum of each name. */
    public void adopt(Map<String, String> earlier) {
        update(checksums -> earlier.forEach(checksums::set));
    }

    public void write(String name, String text) {
        write(Map.of(name, text));
    }

    /** Writes the text of each name. */
    public void write(Map<String, String> files) {
        Map<String, String> next = new TreeMap<>();
        files.forEach((name, text) -> next.put(name, new Sha256().add(text).hex()));
        synchronized (backups) {
            prepare(next);
            files.forEach(new OutputFolder(folder)::write);
            update(checksums -> next.forEach(checksums::set));
        }
    }

    /** @param content makes the file at the path that it is given, where there is none */
    public void write(String name, IOConsumer<Path> content) {
        Map<String, String> next = new TreeMap<>();
        synchronized (backups) {
            new OutputFolder(folder).write(name, unfinished -> {
                content.accept(unfinished);
                next.put(name, Checksums.of(unfinished));
                prepare(next);
            });
            update(checksums -> next.forEach(checksums::set));
        }
    }

    /** Deletes a file, if it is there. */
    public void delete(String name) {
        update(checksums -> {
            if (isFile(name)) {
                backUp(name, checksums, "");
                new OutputFolder(folder).delete(name);
            }
            checksums.remove(name);
        });
    }

    private void prepare(Map<String, String> next) {
        update(checksums -> next.forEach((name, checksum) -> {
            if (isFile(name)) {
                backUp(name, checksums, checksum);
            }
            checksums.add(name, checksum);
        }));
    }

    private void backUp(String name, Checksums checksums, String next) {
        if (isUnrecorded(name, checksums, next)) {
            SortedSet<String> recorded = checksums.get(name);
            backups.copy(output, folder.resolve(name), !recorded.isEmpty() && !recorded.contains(Checksums.UNKNOWN));
        }
    }

    /** Whether the file has content that is neither the recorded one nor the next. */
    private boolean isUnrecorded(String name, Checksums checksums, String next) {
        String now = checksumOf(name);
        return !now.equals(next) && !checksums.get(name).contains(now) && isTaken(folder.resolve(name));
    }

    private void update(Consumer<Checksums> change) {
        synchronized (backups) {
            Checksums checksums = Checksums.read(record);
            String before = checksums.text();
            change.accept(checksums);
            if (!checksums.text().equals(before)) {
                OutputFolder.writeFile(record, checksums.text());
            }
        }
    }

    private boolean isFile(String name) {
        return Files.isRegularFile(folder.resolve(name));
    }

    private String checksumOf(String name) {
        return Checksums.of(folder.resolve(name));
    }

    private static boolean isTaken(Path path) {
        String[] entries = path.toFile().list();
        if (entries != null) {
            return entries.length > 0;
        }
        return Files.isRegularFile(path) ? path.toFile().length() > 0 : Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }
}
