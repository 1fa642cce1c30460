package gossipkit.grading.endtoend.platforms;

import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.instructor.publish.Platform;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A platform's zip, made of the classes under test and unpacked as the platform does it. */
final class UnpackedKit {

    private UnpackedKit() {}

    static void of(Platform platform, Lab lab, Path folder, Optional<String> hiddenSeed) throws IOException {
        Path packages = folder.resolve("package");
        List<String> files = platform.write(
                Checkout.KIT, new RecordedFolder(packages, new Backups()), lab, Optional.empty(), hiddenSeed);
        Path zip = Files.move(packages.resolve(files.get(files.size() - 1)), folder.resolve("kit.zip"));
        unpack(zip, folder);
    }

    static void unpack(Path zip, Path folder) throws IOException {
        try (FileSystem packed = FileSystems.newFileSystem(zip, Map.of("enablePosixFileAttributes", "true"));
                Stream<Path> found = Files.walk(packed.getPath("/"))) {
            for (Path each : found.skip(1).toList()) {
                Path copy = folder.resolve(each.toString().substring(1));
                Files.copy(each, copy);
                if (Files.isRegularFile(each)) {
                    Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(each));
                }
            }
        }
    }
}
