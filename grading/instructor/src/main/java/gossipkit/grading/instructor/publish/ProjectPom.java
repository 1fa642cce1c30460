package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.submission.TestLibrary;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.io.FilenameUtils;

/** Checks whether an imported project's own pom works in its {@code folder} of a handout, and can generate one. */
record ProjectPom(Lab lab, ProjectLayout layout, String folder) {

    private static final Pattern BASE_FOLDER = Pattern.compile("^(\\$\\{(project\\.)?basedir}/?|\\./|\\.$)");

    /** Groups whose parent poms are on Maven Central. The kit works offline, so it cannot ask. */
    private static final Pattern PUBLIC_GROUP = Pattern.compile(
            "(org\\.(springframework|apache|sonatype|jboss|eclipse|codehaus)|io\\.(quarkus|micronaut|helidon))(\\..*)?");

    /** A plugin's own file, an address, or a path with a property. */
    private static final Pattern NOT_A_PROJECT_FILE = Pattern.compile("^(google|sun)_checks\\.xml$|^https?:|\\$\\{");

    /** Names something that the pom needs, but that is neither among the files nor in a Maven repository. */
    static Optional<String> missing(String pom, Set<String> files) {
        return missingPath(pom, files).or(() -> localParent(pom)).or(() -> localDependency(pom));
    }

    /** Finds a parent pom that learners may lack. In doubt it counts as local, since a generated pom is safe. */
    private static Optional<String> localParent(String pom) {
        boolean isResolvable = !values(pom, "project/parent/relativePath").isEmpty()
                || values(pom, "project/parent/groupId").stream().anyMatch(PUBLIC_GROUP.asMatchPredicate());
        return values(pom, "project/parent/artifactId").stream()
                .filter(parent -> !isResolvable)
                .map(parent -> "its parent " + parent + " (if a repository has it, add <relativePath/> to <parent>)")
                .findFirst();
    }

    /** Maven Central has no snapshots, and no other module of the teacher's project. */
    private static Optional<String> localDependency(String pom) {
        return values(pom, "project/dependencies/dependency/version").stream()
                .filter(version -> version.endsWith("-SNAPSHOT") || version.equals("${project.version}"))
                .filter(version ->
                        values(pom, "repositories/repository|systemPath").isEmpty())
                .map("a dependency with the version "::concat)
                .findFirst();
    }

    private static Stream<String> referencedPaths(String pom) {
        // A plugin reads its files only if the build runs it, and may find them in a dependency of its own.
        boolean pluginsReadFiles = !values(pom, "execution").isEmpty()
                && values(pom, "plugin/dependencies/dependency/groupId").stream()
                        .allMatch("com.puppycrawl.tools"::equals);
        String names = "relativePath|systemPath|module|sourceDirectory|build/filters/filter|suiteXmlFile|manifestFile"
                + (pluginsReadFiles ? "|(config|suppressions|header)Location|(in|ex)cludeFilterFile|descriptor" : "");
        Stream<String> repositories = values(pom, "repositories/repository/url").stream()
                .filter(url -> url.startsWith("file:"))
                .map(url -> url.replaceFirst("file:/*", ""));
        return Stream.concat(values(pom, names).stream(), repositories);
    }

    private static Optional<String> missingPath(String pom, Set<String> files) {
        return referencedPaths(pom)
                .map(path -> BASE_FOLDER
                        .matcher(path)
                        .replaceFirst("")
                        .replaceFirst("/$", "")
                        .replace('\\', '/'))
                .filter(path ->
                        !path.isEmpty() && !NOT_A_PROJECT_FILE.matcher(path).find())
                .filter(path -> files.stream().noneMatch(file -> (file + "/").startsWith(path + "/")))
                .findFirst();
    }

    /** The texts of the elements whose paths, as in a/b/c, end in the regex {@code names}. Resolves no entities. */
    static List<String> values(String pom, String names) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        List<String> values = new ArrayList<>();
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(new StringReader(pom.strip()));
            StringBuilder text = new StringBuilder();
            Deque<String> path = new ArrayDeque<>();
            for (; xml.hasNext(); xml.next()) {
                if (xml.isStartElement()) {
                    path.addLast(xml.getLocalName());
                } else if (xml.isEndElement()) {
                    if (String.join("/", path).matches("(.*/)?(" + names + ")")) {
                        values.add(text.toString().strip());
                    }
                    path.removeLast();
                }
                if (xml.isCharacters()) {
                    text.append(xml.getText());
                } else if (xml.hasName()) {
                    text.setLength(0);
                }
            }
            return values;
        } catch (XMLStreamException malformed) {
            // The kit grades without the pom, so a broken one stops no handout. Maven names the error.
            return values;
        }
    }

    /** The generated pom. The values are in the order of the placeholders in pom.xml.txt. */
    String text() {
        CardNode card = Labs.card(lab.id()).get("exercise").get("imported");
        String resources = card.texts("resources").stream()
                .map(path -> "      <resource>\n        <directory>" + learnersFolder(path) + "</directory>\n"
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
                        otherLabs("exclude"),
                        otherLabs("testExclude"),
                        learnersFolder(card.find("workingDirectory")
                                .map(CardNode::text)
                                .orElse(".")));
    }

    /** Excludes the folders of labs that an update may add, if the source root is the handout's root. */
    private String otherLabs(String element) {
        return Stream.of("labs/", "exercise/src/", "tests/src/", "grading/")
                .filter(other -> (folder + layout.sources()).isEmpty() && !layout.hasSourceIn(other))
                .map(other -> "<%s>%s**</%s>".formatted(element, other, element))
                .collect(Collectors.joining());
    }

    private String learnersFolder(String teachersFolder) {
        return absolute(layout.pathOf(FilenameUtils.normalize(teachersFolder + "/", true)));
    }

    private static String absolute(String path) {
        return ("${project.basedir}/" + escape(path)).replaceFirst("/$", "");
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    /** No dependency has the scope {@code test}, since tests may lie beside the code. */
    private String dependencies() {
        StringBuilder xml = new StringBuilder();
        boolean usesJqwik =
                lab.project().tests(lab.isTestsOnly()).values().stream().anyMatch(text -> text.contains("net.jqwik"));
        for (Path jar : TestLibrary.jars(TestLibrary.offeredIn(lab))) {
            MavenArtifact artifact = MavenArtifact.of(jar);
            String group = TestLibrary.MAVEN_GROUPS.get(artifact.name());
            if (group != null && (usesJqwik || !group.equals("net.jqwik"))) {
                xml.append(dependency(group, artifact.name(), artifact.version(), ""));
            }
        }
        for (String path : lab.project().entries().keySet()) {
            if (PublicProject.isLibrary(path)) {
                String file = "      <scope>system</scope>\n      <systemPath>${jars}/"
                        + escape(Project.pathInHandout(path)) + "</systemPath>\n";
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
