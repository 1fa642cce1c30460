package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds a handout's source jars for the checks and the simulator, so that a debugger can step into them. */
final class SourceJars {

    private static final List<String> MODULES = List.of("exercise", "tests");

    private final SortedMap<String, SortedMap<String, byte[]>> jars = new TreeMap<>();

    /** Leaves out the sources of all other labs. {@code version} is the version of the jars with the classes. */
    SourceJars(KitFolder kit, Collection<Lab> labs, String version) throws IOException {
        List<Path> roots = Stream.concat(Stream.of(kit.root()), labs.stream().map(kit::rootOf))
                .filter(root -> Files.isDirectory(root.resolve("exercise")))
                .distinct()
                .toList();
        List<Lab> others =
                Labs.all().stream().filter(lab -> !labs.contains(lab)).toList();
        for (String module : MODULES) {
            SortedMap<String, byte[]> sources = new TreeMap<>();
            for (Path root : roots) {
                for (Map.Entry<String, Path> file : PortableFiles.in(root.resolve(module + "/src/main/java"))
                        .entrySet()) {
                    if (isHandedOut(file.getKey(), others)) {
                        sources.put(file.getKey(), PortableFiles.read(file.getValue()));
                    }
                }
            }
            if (module.equals("tests")) {
                for (Lab lab : labs) {
                    sources.putAll(CourseClasses.visibleSources(lab));
                }
            }
            jars.put(new MavenArtifact("gossipkit-" + module, version).path("-sources.jar"), sources);
        }
    }

    /** Whether a handout has the source at that path in its module. {@code others} are the labs that it lacks. */
    private static boolean isHandedOut(String path, List<Lab> others) {
        return !path.startsWith("gossipkit/exercise/")
                && !Contents.isHidden(path)
                && others.stream().noneMatch(other -> path.matches("gossipkit/(tests/)?" + other + "/.*"));
    }

    /** Each jar, by its path in the Maven repository. */
    SortedMap<String, byte[]> files() throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (Map.Entry<String, SortedMap<String, byte[]>> jar : jars.entrySet()) {
            files.put(jar.getKey(), JarBytes.of(jar.getValue()));
        }
        return files;
    }

    /** The contents of the jars, by jar and path. */
    SortedMap<String, byte[]> sources() {
        SortedMap<String, byte[]> all = new TreeMap<>();
        jars.forEach((jar, sources) -> sources.forEach((path, content) -> all.put(jar + "/" + path, content)));
        return all;
    }
}
