package gossipkit.grading.start;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Node;

class LabCompilerTest {

    private static final String COMPILE = "not(scope) or scope = 'compile'";

    private final XPath xpath = XPathFactory.newDefaultInstance().newXPath();
    private final List<String> jars = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> new File(entry).getName())
            .distinct()
            .toList();

    @Test
    void checksGetTheLibrariesThatMavenCompilesThemWith() throws Exception {
        Set<String> ofMaven = librariesOf(Checkout.path("tests/pom.xml"), COMPILE + " or scope = 'provided'");

        assertThat(jars.stream().filter(LabCompiler.LIBRARY_OF_CHECKS.asMatchPredicate()))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(ofMaven);
    }

    private Set<String> librariesOf(Path pom, String scopes) throws Exception {
        Node project =
                DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(pom.toFile());
        String wanted =
                "/project/dependencies/dependency[groupId != 'gossipkit'][not(optional = 'true')][" + scopes + "]";
        Set<String> libraries = new TreeSet<>();
        for (Node dependency : xpath.evaluateExpression(wanted, project, XPathNodes.class)) {
            String artifact = xpath.evaluate("artifactId", dependency);
            String jar = jars.stream()
                    .filter(name -> name.matches(artifact + "-\\d.*"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("the class path lacks " + artifact));
            String version = jar.substring(artifact.length() + 1).replace(".jar", "");
            String group = xpath.evaluate("groupId", dependency).replace('.', '/');
            Path folder = Path.of(System.getProperty("localRepository"), group, artifact, version);
            libraries.add(jar);
            libraries.addAll(librariesOf(folder.resolve(jar.replace(".jar", ".pom")), COMPILE));
        }
        return libraries;
    }
}
