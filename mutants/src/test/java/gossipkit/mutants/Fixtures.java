package gossipkit.mutants;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A small reference, and diffs against it. */
final class Fixtures {

    static final Path FOLDER = Path.of("src/test/resources/fixtures");
    static final Path REFERENCE = FOLDER.resolve("reference");

    private Fixtures() {}

    static TreeMap<String, String> reference() {
        TreeMap<String, String> reference = new TreeMap<>();
        for (String file : new String[] {"Counter.java", "GossipProtocol.java"}) {
            reference.put(file, read(REFERENCE.resolve(file)));
        }
        return reference;
    }

    static String diff(String id) {
        return read(FOLDER.resolve("diffs/" + id + ".diff"));
    }

    static MutantCatalogue catalogue() {
        SortedMap<Path, String> diffs = new TreeMap<>();
        CourseFolder.entries(FOLDER.resolve("diffs")).forEach(file -> diffs.put(file, Labs.FLAGSHIP));
        return new MutantCatalogue(List.of()).with(diffs);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
