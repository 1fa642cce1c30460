package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.GraderFault;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/** Reads the files of an imported lab, which lie beside its {@code lab.yaml} on the class path. */
@FunctionalInterface
public interface ProjectJar {

    /** The folders of the jar. Each may exist a second time below {@code hidden}, which learners never get. */
    enum Folder {
        /** The {@link ProjectOutline} as JSON, and lists of names that the build has found. */
        INDEX,
        GIVEN,
        TESTS,
        RESOURCES,
        DATA,
        LIBRARIES,
        TEST_LIBRARIES,
        /** The build file's other jars, which only learners' own tests may use. */
        OFFERED,
        /** The tests, compiled against the reference. They are only listed, and never run. */
        CLASSES,
        /** The classes of the reference that these tests need, without any code. */
        DECLARATIONS;

        /** The path relative to {@code lab.yaml}, with a slash at the end. */
        public String path(boolean hidden) {
            return (hidden ? "hidden/" : "project/") + name().toLowerCase(Locale.ROOT) + "/";
        }
    }

    /** The files whose paths begin with the prefix, by the rest of their paths. */
    SortedMap<String, byte[]> read(String prefix);

    /** The folder of the lab's {@code lab.yaml} on the class path. */
    static String rootOf(String lab) {
        return "gossipkit/tests/" + lab + "/";
    }

    /** A view of files in memory, by their paths relative to {@code lab.yaml}. */
    static ProjectJar of(Map<String, byte[]> entries) {
        return prefix -> {
            SortedMap<String, byte[]> files = new TreeMap<>();
            entries.forEach((path, content) -> {
                if (path.startsWith(prefix)) {
                    files.put(path.substring(prefix.length()), content);
                }
            });
            return files;
        };
    }

    /** The files of a lab on the class path. They are read when they are asked for. */
    static ProjectJar onClassPath(String lab) {
        return prefix -> {
            String folder = rootOf(lab) + prefix;
            URL labYaml = ProjectJar.class.getResource("/" + rootOf(lab) + "lab.yaml");
            SortedMap<String, byte[]> files = new TreeMap<>();
            try {
                // Not closed: the JDK shares it between all connections.
                JarFile jar = ((JarURLConnection) labYaml.openConnection()).getJarFile();
                for (JarEntry entry : Collections.list(jar.entries())) {
                    if (entry.getName().startsWith(folder) && !entry.isDirectory()) {
                        try (InputStream content = jar.getInputStream(entry)) {
                            files.put(entry.getName().substring(folder.length()), content.readAllBytes());
                        }
                    }
                }
            } catch (IOException e) {
                throw new GraderFault("the files of the lab " + lab + " cannot be read: " + e.getMessage(), e);
            }
            return files;
        };
    }
}
