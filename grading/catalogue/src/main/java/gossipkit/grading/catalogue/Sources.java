package gossipkit.grading.catalogue;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The Java files of a folder and its subfolders. */
final class Sources {

    private Sources() {}

    /**
     * The text of each, by its path from the folder, with {@code \n} as line end.
     *
     * @throws UsageError if there is no such folder
     */
    static SortedMap<String, String> read(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new UsageError("no folder " + folder + " with the reference's sources");
        }
        SortedMap<String, Path> files = CodeSources.filesIn(folder.toRealPath());
        files.keySet().removeIf(path -> !path.endsWith(".java"));
        TreeMap<String, String> sources = new TreeMap<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            sources.put(file.getKey(), TextFile.contentOf(file.getValue()).replace("\r\n", "\n"));
        }
        return sources;
    }

    /** Makes the folder, and writes them there. */
    static void write(Map<String, String> sources, Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Map.Entry<String, String> file : sources.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
    }

    /** Writes one file, which is there whole or not at all. */
    static void replace(Path file, String text) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        Files.createDirectories(file.getParent());
        try {
            Files.writeString(unfinished, text);
            Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }
}
