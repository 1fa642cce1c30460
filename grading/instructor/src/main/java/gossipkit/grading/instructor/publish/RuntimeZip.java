package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.ThisJava.ArgumentFile;
import gossipkit.grading.core.lab.Lab;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * A zip with a kit that grades, and nothing that it does not need for that.
 *
 * @param name the file's
 * @param folder where in it the kit is
 * @param files what else is in it
 */
record RuntimeZip(String name, String folder, List<Placed> files) {

    private static final Placed SCRIPT = new Placed("runtime/grade.sh", "grade.sh");

    // A zip knows no time before 1980; one for all, so that the same kit gives the same bytes.
    private static final FileTime TIME = FileTime.from(Instant.parse("2000-01-01T00:00:00Z"));

    /**
     * Writes it.
     *
     * @param file to be made
     * @param jars the files of the grader, by their paths in {@code grading/lib}
     * @param secrets files that learners must not see, by their paths in the kit
     * @throws GraderFault if the kit cannot be read, or the file not written
     */
    void write(Path file, Map<String, byte[]> jars, Lab lab, Map<String, byte[]> secrets) {
        Map<String, String> posix = Map.of("create", "true", "enablePosixFileAttributes", "true");
        try (FileSystem zip = FileSystems.newFileSystem(URI.create("jar:" + file.toUri()), posix)) {
            Path kit = zip.getPath("/", folder);
            for (Placed each : files) {
                add(zip.getPath("/", each.path()), each.text(lab));
            }
            // By these two folders a kit is known.
            Files.createDirectories(kit.resolve("exercise"));
            Path lib = Files.createDirectories(kit.resolve("grading/lib"));
            add(kit.resolve(SCRIPT.path()), SCRIPT.text(lab));
            for (ArgumentFile flags : ArgumentFile.values()) {
                add(kit.resolve(flags.path()), flags.text());
            }
            CodeSources.write(jars, lib);
            CodeSources.write(secrets, kit);
            for (String secret : secrets.keySet()) {
                Files.setPosixFilePermissions(kit.resolve(secret), PosixFilePermissions.fromString("rw-------"));
            }
            settle(zip.getPath("/"));
        } catch (IOException e) {
            throw new GraderFault("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Whether that file is such a zip, of any release. */
    boolean recognises(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.getEntry(folder + "/" + SCRIPT.path()) != null;
        } catch (IOException noZip) {
            return false;
        }
    }

    private static void add(Path to, String text) throws IOException {
        Files.createDirectories(to.getParent());
        Files.writeString(to, text);
        if (Placed.isScript(text)) {
            Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private static void settle(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path each : all.filter(path -> !path.equals(root)).toList()) {
                Files.getFileAttributeView(each, BasicFileAttributeView.class).setTimes(TIME, TIME, TIME);
            }
        }
    }
}
