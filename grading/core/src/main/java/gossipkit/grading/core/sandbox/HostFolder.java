package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.OwnerOnlyPermissions;
import gossipkit.grading.core.base.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;

/** Temporary folders with what a host needs, readable for the user that a box runs it as. */
public final class HostFolder {

    private HostFolder() {}

    /**
     * Makes one.
     *
     * @throws GraderFault if there is no room for temporary files
     */
    public static TemporaryFolder with(IOConsumer<Path> content) {
        TemporaryFolder folder = TemporaryFolder.createForAll("host");
        try {
            content.accept(folder.path());
            for (Path file : OwnerOnlyPermissions.isSupported() ? all(folder.path()) : List.<Path>of()) {
                String access = Files.isDirectory(file) ? "rwxr-xr-x" : "rw-r--r--";
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(access));
            }
            return folder;
        } catch (IOException e) {
            folder.close();
            throw new GraderFault("the host of submissions cannot be prepared: " + e.getMessage(), e);
        }
    }

    private static List<Path> all(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.toList();
        }
    }
}
