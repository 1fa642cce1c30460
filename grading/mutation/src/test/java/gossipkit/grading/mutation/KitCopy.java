package gossipkit.grading.mutation;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** The sources that a report reads, in a folder where a test may change them. Times are set, not waited for. */
public final class KitCopy {

    public static final FileTime SAVED = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));
    static final FileTime MUTATED = FileTime.from(Instant.parse("2020-01-02T00:00:00Z"));
    static final FileTime EDITED = FileTime.from(Instant.parse("2020-01-03T00:00:00Z"));

    private static final List<String> FOLDERS = List.of(
            "solution/src/main/java",
            "tests/src/main/java",
            "exercise/src/main/java",
            "mutants/variants",
            "exercise/seal",
            "exercise/versions");
    private static final String EXCLUSIONS = "solution/equivalent-mutations.txt";

    private final Path root;

    public KitCopy(Path root) throws IOException {
        this.root = root;
        Path real = KitFolder.find().root();
        for (String folder : FOLDERS) {
            for (Map.Entry<String, Path> file :
                    CodeSources.filesIn(real.resolve(folder)).entrySet()) {
                write(folder + "/" + file.getKey(), Files.readString(file.getValue()), SAVED);
            }
        }
        write(EXCLUSIONS, Files.readString(real.resolve(EXCLUSIONS)), SAVED);
        Files.createDirectories(root.resolve("grading"));
    }

    public KitFolder kit() {
        return new KitFolder(root);
    }

    /**
     * What PIT wrote for the references of {@code versions} and {@code seal}, put where Maven leaves it. After a change
     * of these references, run {@code mvn -Pmutation verify -pl solution -am -Dlab=LAB} for both, join the entries of
     * the two files, and gzip the result.
     */
    public Path mavenHasMutated() throws IOException {
        Path file = root.resolve("solution/target/pit-reports/mutations.xml");
        Files.createDirectories(file.getParent());
        try (InputStream xml = new GZIPInputStream(KitCopy.class.getResourceAsStream("two-labs.xml.gz"))) {
            Files.copy(xml, file, StandardCopyOption.REPLACE_EXISTING);
        }
        return Files.setLastModifiedTime(file, MUTATED);
    }

    void edit(String path, FileTime time) throws IOException {
        write(path, Files.readString(root.resolve(path)) + "// edited\n", time);
    }

    public Path write(String path, String text, FileTime time) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        for (Path folder = file.getParent(); !folder.equals(root); folder = folder.getParent()) {
            Files.setLastModifiedTime(folder, SAVED);
        }
        return Files.setLastModifiedTime(file, time);
    }
}
