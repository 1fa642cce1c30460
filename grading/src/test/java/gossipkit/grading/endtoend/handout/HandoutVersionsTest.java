package gossipkit.grading.endtoend.handout;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Node;

/** Learners must run their tests with what the kit is tested with. */
class HandoutVersionsTest {

    private final XPath xpath = XPathFactory.newDefaultInstance().newXPath();

    @Test
    void aHandoutHasTheKitsVersionsOfLibrariesAndPlugins() throws Exception {
        Map<String, String> ofKit = versionsIn("pom.xml");
        ofKit.putAll(versionsIn("grading/parent/pom.xml"));
        Map<String, String> ofHandout = versionsIn("grading/src/handout/pom.xml");
        ofHandout.remove("grader.version");

        assertThat(ofHandout).containsKeys("gossipkit", "junit.version", "maven-surefire-plugin");
        assertThat(ofKit).containsAllEntriesOf(ofHandout);
    }

    /** The versions of the project and its plugins by artifact, and those of libraries by property. */
    private Map<String, String> versionsIn(String pom) throws Exception {
        Node document = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(Checkout.path(pom).toFile());
        Map<String, String> versions = new TreeMap<>();
        for (Node artifact : select("/project[version] | //plugin[version]", document)) {
            versions.put(xpath.evaluate("artifactId", artifact), xpath.evaluate("version", artifact));
        }
        for (Node property : select("/project/properties/*[contains(name(), '.version')]", document)) {
            versions.put(property.getNodeName(), property.getTextContent());
        }
        return versions;
    }

    private XPathNodes select(String expression, Node document) throws Exception {
        return xpath.evaluateExpression(expression, document, XPathNodes.class);
    }
}
