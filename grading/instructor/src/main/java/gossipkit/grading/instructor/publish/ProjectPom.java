package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.submission.TestLibrary;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.io.FilenameUtils;

/**
 * The pom for a project that has none that works in a handout.
 *
 * @param folder the project's folder in the handout
 */
record ProjectPom(Lab lab, ProjectLayout layout, String folder) {

    private static final Pattern LOCAL_PATH = Pattern.compile(
            "<(?:relativePath|systemPath|module|sourceDirectory)>\\s*(?:\\$\\{(?:project\\.)?basedir}/?|\\./|\\.(?=<))?+([^<]*?)/?\\s*<");

    /** The groups of the kit's test libraries, by artifact. Maven finds the other jars through these. */
    private static final Map<String, String> GROUPS = Map.of(
            "junit-jupiter-params", "org.junit.jupiter",
            "junit-jupiter-engine", "org.junit.jupiter",
            "junit-vintage-engine", "org.junit.vintage",
            "jqwik-api", "net.jqwik",
            "jqwik-engine", "net.jqwik",
            "assertj-core", "org.assertj",
            "hamcrest", "org.hamcrest",
            "truth", "com.google.truth");

    /** The first parent, module, jar or source folder that a pom names and that is not among the files. */
    static Optional<String> missingPath(String pom, Set<String> files) {
        return LOCAL_PATH
                .matcher(pom.replaceAll("(?s)<!--.*?-->", ""))
                .results()
                .map(found -> found.group(1).replace('\\', '/'))
                .filter(path -> !path.isEmpty() && !path.contains("${"))
                .filter(path -> files.stream().noneMatch(file -> (file + "/").startsWith(path + "/")))
                .findFirst();
    }

    String text() {
        CardNode card = Labs.card(lab.id()).get("exercise").get("imported");
        String resources = card.texts("resources").stream()
                .map(path -> "      <resource>\n        <directory>" + moved(path) + "</directory>\n"
                        + "        <excludes><exclude>**/*.java</exclude><exclude>target/</exclude><exclude>grading/</exclude></excludes>\n"
                        + "      </resource>\n")
                .collect(Collectors.joining());
        return Resource.text(ProjectPom.class, "project/pom.xml.txt")
                .formatted(
                        lab,
                        escape(lab.title()),
                        lab.java().number(),
                        folder.replaceAll("[^/]+", ".."),
                        dependencies(),
                        absolute(layout.sources()),
                        absolute(layout.tests()),
                        resources,
                        moved(card.find("workingDirectory").map(CardNode::text).orElse(".")));
    }

    private String moved(String teachers) {
        return absolute(layout.pathOf(FilenameUtils.normalize(teachers + "/", true)));
    }

    private static String absolute(String path) {
        return ("${project.basedir}/" + escape(path)).replaceFirst("/$", "");
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    /** None has the scope test, since tests may lie beside the code. */
    private String dependencies() {
        StringBuilder xml = new StringBuilder();
        boolean usesJqwik = lab.project().tests(false).values().stream().anyMatch(text -> text.contains("net.jqwik"));
        for (Path jar : TestLibrary.jars(TestLibrary.of(lab))) {
            String[] name = BuiltGrader.artifactAndVersion(jar);
            if (GROUPS.containsKey(name[0]) && (usesJqwik || !name[0].startsWith("jqwik"))) {
                xml.append(dependency(GROUPS.get(name[0]), name[0], name[1], ""));
            }
        }
        for (String path : lab.project().entries().keySet()) {
            if (PublicProject.isLibrary(path)) {
                String file = "      <scope>system</scope>\n      <systemPath>${jars}/"
                        + escape(Project.besideJars(path)) + "</systemPath>\n";
                xml.append(dependency(
                        "course.lib", FilenameUtils.getBaseName(path).replaceAll("[^\\w.-]", "-"), "1", file));
            }
        }
        return xml.toString();
    }

    private static String dependency(String group, String artifact, String version, String more) {
        return """
                    <dependency>
                      <groupId>%s</groupId>
                      <artifactId>%s</artifactId>
                      <version>%s</version>
                %s    </dependency>
                """.formatted(group, artifact, version, more);
    }
}
