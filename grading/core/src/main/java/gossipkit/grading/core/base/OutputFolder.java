package gossipkit.grading.core.base;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.apache.commons.io.function.IOConsumer;

/** Where reports go: each file appears whole or not at all. */
public final class OutputFolder {

    /** Ends the name of a file or folder until it is whole. No user's file has such a name. */
    public static final String UNFINISHED = ".gossipkit.tmp";

    private final Path folder;

    /**
     * @param folder made if it is not there
     * @throws UsageError if it cannot be made or written to
     */
    public OutputFolder(Path folder) {
        this.folder = folder;
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
        if (!Files.isWritable(folder)) {
            throw unwritable(folder, new AccessDeniedException(folder.toString()));
        }
    }

    /**
     * A folder for marks or secrets. If it is new, only this user can open it. Otherwise it keeps its permissions.
     *
     * @throws UsageError if it cannot be made or written to
     */
    public static OutputFolder ownerOnly(Path folder) {
        if (Files.notExists(folder)) {
            Path target = folder.toAbsolutePath().normalize();
            try {
                if (target.getParent() != null && Files.notExists(target.getParent())) {
                    Files.createDirectories(target.getParent());
                }
                Files.createDirectories(target, OwnerOnlyPermissions.folder());
            } catch (IOException e) {
                throw unwritable(folder, e);
            }
        }
        return new OutputFolder(folder);
    }

    /** Where it is. */
    public Path path() {
        return folder;
    }

    /**
     * Makes a folder that only this user can open, where the system knows users, or closes the one that is there.
     *
     * @return that folder
     * @throws UsageError if that is not possible
     */
    public static Path closed(Path folder) {
        try {
            if (Files.getFileStore(folder.toAbsolutePath().getParent()).supportsFileAttributeView("posix")) {
                Set<PosixFilePermission> own = PosixFilePermissions.fromString("rwx------");
                if (Files.notExists(folder)) {
                    Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(own));
                }
                Files.setPosixFilePermissions(folder, own);
            }
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
    }

    /**
     * Writes one file, in whatever folder it is to be.
     *
     * @throws UsageError if the path names no file, or it cannot be written
     */
    public static void writeFile(Path path, String text) {
        Path file = path.toAbsolutePath();
        if (file.getFileName() == null || Files.isDirectory(file)) {
            throw new UsageError("this names no file: " + path);
        }
        new OutputFolder(file.getParent()).write(file.getFileName().toString(), text);
    }

    /**
     * @param name the file's name
     * @param text its content, to be written in UTF-8
     * @throws UsageError if it cannot be written
     */
    public void write(String name, String text) {
        write(name, file -> Files.writeString(file, text));
    }

    /**
     * @param name the file's name, or its path from this folder with slashes
     * @param content makes the file at the path that it is given, where there is none
     * @throws UsageError if it cannot be written
     */
    public void write(String name, IOConsumer<Path> content) {
        Path file = folder.resolve(name);
        try {
            // Not createTempFile: its files are for their owner only, and reports are for others to read.
            Path unfinished = folder.resolve(name + UNFINISHED);
            if (name.contains("/")) {
                Files.createDirectories(file.getParent());
            }
            try {
                Files.deleteIfExists(unfinished);
                content.accept(unfinished);
                BusyFile.retry(() -> move(unfinished, file));
            } finally {
                Files.deleteIfExists(unfinished);
            }
        } catch (IOException e) {
            throw unwritable(file, e);
        }
    }

    /**
     * Deletes a file, if it is there.
     *
     * @throws UsageError if that is not possible
     */
    public void delete(String name) {
        try {
            BusyFile.retry(() -> Files.deleteIfExists(folder.resolve(name)));
        } catch (IOException e) {
            throw unwritable(folder.resolve(name), e);
        }
    }

    private static void move(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** The error for a place that cannot be written to. */
    public static UsageError unwritable(Path path, IOException why) {
        boolean open = OperatingSystem.WINDOWS.isCurrent() && Files.isRegularFile(path) && BusyFile.mayBeOpen(why);
        String cure = open ? "; close it if another program has it open" : "; choose another folder with --out";
        String advice = FileErrors.isDiskFull(why) ? "" : cure;
        return new UsageError("cannot write to " + path + ": " + FileErrors.reason(why) + advice, why);
    }
}
