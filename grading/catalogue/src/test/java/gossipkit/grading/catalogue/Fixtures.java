package gossipkit.grading.catalogue;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The small reference and its diffs, with which the module {@code mutants} is tested too. */
final class Fixtures {

    static final Path FOLDER = Path.of("../../mutants/src/test/resources/fixtures");
    static final Path REFERENCE = FOLDER.resolve("reference");

    private Fixtures() {}

    static SortedMap<String, String> reference() throws IOException {
        return Sources.read(REFERENCE);
    }

    static String diff(String id) {
        return TextFile.read(FOLDER.resolve("diffs/" + id + ".diff"));
    }

    static MutantCatalogue catalogue() {
        SortedMap<Path, String> diffs = new TreeMap<>();
        CourseFolder.entries(FOLDER.resolve("diffs")).forEach(file -> diffs.put(file, Labs.FLAGSHIP));
        return new MutantCatalogue(List.of()).with(diffs);
    }
}
