package gossipkit.grading.core.base;

import java.nio.file.FileSystems;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** POSIX permissions that let only the owner use a file. On Windows a file gets the rights of its folder instead. */
public final class OwnerOnlyPermissions {

    private OwnerOnlyPermissions() {}

    /** Whether files on this system have an owner, a group and permission bits. */
    public static boolean isSupported() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    }

    public static FileAttribute<?>[] file() {
        return of("rw-------");
    }

    public static FileAttribute<?>[] folder() {
        return of("rwx------");
    }

    private static FileAttribute<?>[] of(String permissions) {
        return isSupported()
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }
}
