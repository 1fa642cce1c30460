package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The record of one release. */
public record Release(String name) {

    /** The source of a test that runs once for each release. */
    public static final String EACH = "gossipkit.grading.endtoend.releases.Release#all";

    /** The source of a test that runs once for each release that has labs: all but the first. */
    public static final String EACH_WITH_LABS = "gossipkit.grading.endtoend.releases.Release#withLabs";

    static final Release FIRST = new Release("c999d64b");

    private static final Path ALL = Checkout.path("grading/src/test/resources/releases");

    static Stream<Release> all() {
        return Stream.of(ALL.toFile().listFiles(File::isDirectory))
                .map(File::getName)
                .sorted()
                .map(Release::new);
    }

    static Stream<Release> withLabs() {
        return all().filter(release -> !release.equals(FIRST));
    }

    private static Stream<Release> withCourse() {
        return all().filter(release -> Files.exists(release.file("handout.bundle")));
    }

    /** That release and all later ones. */
    static Stream<Release> since(String version) {
        return withCourse().filter(release -> release.version().compareTo(Version.parse(version)) >= 0);
    }

    static Release latest() {
        return withCourse().max(Comparator.comparing(Release::version)).orElseThrow();
    }

    /** Unpacks the files of one of its zips whose names begin with that prefix. */
    public Path unpack(String zip, String prefix, Path into) throws IOException {
        CodeSources.read(file(zip), root -> {
            for (Map.Entry<String, Path> file : CodeSources.filesIn(root).entrySet()) {
                if (file.getKey().startsWith(prefix)) {
                    Path copy = into.resolve(file.getKey());
                    Files.createDirectories(copy.getParent());
                    Files.copy(file.getValue(), copy);
                }
            }
        });
        return into;
    }

    private Version version() {
        return Version.parse(name);
    }

    public Path file(String path) {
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
