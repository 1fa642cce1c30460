package gossipkit.grading.start;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.PathOrder;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.io.file.PathUtils;

/** Edits copies of the kit's jars for {@link LabBuild}, and replaces the originals only on {@link #commit}. */
final class StagedJars {

    /** Edited jars are backdated, because a later Maven build replaces a jar in {@code lib} only if it is older. */
    private static final Duration BACKDATED_BY = Duration.ofDays(3650);

    private final Path lib;
    private final Path work;
    private final Map<Path, Path> copies = new LinkedHashMap<>();

    StagedJars(Path lib, Path work) {
        this.lib = lib;
        this.work = work;
    }

    List<Path> named(Pattern name) throws IOException {
        return PathOrder.list(
                lib, jar -> name.matcher(jar.getFileName().toString()).matches());
    }

    /** The jar of that module, with the changes so far. */
    Path current(String module) {
        return copies.getOrDefault(original(module), original(module));
    }

    private Path original(String module) {
        return lib.resolve("gossipkit-" + module + "-" + KitVersion.text() + ".jar");
    }

    /** Removes entries, and the folders that are empty then. Returns what the entries held. */
    Map<String, byte[]> remove(String module, List<String> names) throws IOException {
        Map<String, byte[]> removed = new HashMap<>();
        if (!names.isEmpty()) {
            try (FileSystem jar = open(module)) {
                for (String name : names) {
                    removed.put(name, Files.readAllBytes(jar.getPath(name)));
                    deleteWithEmptyFolders(jar.getPath(name));
                }
            }
        }
        return removed;
    }

    private static void deleteWithEmptyFolders(Path entry) throws IOException {
        Files.delete(entry);
        if (entry.getParent() != null && PathUtils.isEmptyDirectory(entry.getParent())) {
            deleteWithEmptyFolders(entry.getParent());
        }
    }

    void add(String module, Map<String, byte[]> files) throws IOException {
        if (!files.isEmpty()) {
            try (FileSystem jar = open(module)) {
                CodeSources.write(files, jar.getPath("/"));
            }
        }
    }

    private FileSystem open(String module) throws IOException {
        Path jar = original(module);
        if (!copies.containsKey(jar)) {
            copies.put(jar, Files.copy(jar, newFolder().resolve(jar.getFileName())));
        }
        return FileSystems.newFileSystem(copies.get(jar));
    }

    /** An empty folder for files that are to be added. */
    Path newFolder() throws IOException {
        return Files.createTempDirectory(work, "");
    }

    void discard() {
        copies.clear();
    }

    void commit() throws IOException {
        for (Map.Entry<Path, Path> jar : copies.entrySet()) {
            Files.setLastModifiedTime(
                    jar.getValue(), FileTime.from(Instant.now().minus(BACKDATED_BY)));
            Files.move(jar.getValue(), jar.getKey(), StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
