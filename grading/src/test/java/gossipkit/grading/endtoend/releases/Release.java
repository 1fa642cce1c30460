package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The record of one release. */
record Release(String name) {

    /** The source of a test that runs once for each release. */
    static final String EACH = "gossipkit.grading.endtoend.releases.Release#all";

    static final Release FIRST = new Release("c999d64b");

    private static final Path ALL = Checkout.path("grading/src/test/resources/releases");

    static Stream<Release> all() {
        return Stream.of(ALL.toFile().listFiles(File::isDirectory))
                .map(File::getName)
                .sorted()
                .map(Release::new);
    }

    Path file(String path) {
        return ALL.resolve(name).resolve(path);
    }

    /** Without comments and empty lines. */
    List<String> lines(String path) {
        return TextFile.read(file(path))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
