package gossipkit.grading.core.output;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.UserCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** A single file that a command writes. Its folder is the user's, so its checksum is recorded in the kit's cache. */
public final class RecordedFile {

    private final Path file;
    private final RecordedFolder folder;
    private final String name;

    /** @throws UsageError if the path names a folder, or somebody else's file */
    public RecordedFile(Path file, Backups backups) {
        Path absolute = file.toAbsolutePath().normalize();
        if (absolute.getFileName() == null || Files.isDirectory(absolute)) {
            throw new UsageError("this names no file: " + file);
        }
        Path parent = Objects.requireNonNullElse(file.getParent(), Path.of(""));
        Path record = UserCache.writable(UserCache.folder().resolve("written"))
                .resolve(new Sha256().add(absolute.toString()).hex());
        this.file = file;
        this.folder = new RecordedFolder(parent, parent, record, backups);
        this.name = absolute.getFileName().toString();
        EarlierOutput.claim(folder, List.of(), List.of(name));
    }

    public void write(String text) {
        folder.write(name, text);
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
