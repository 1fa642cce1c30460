package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The results of tests, as Maven and Gradle write them in JUnit's XML format. */
final class TestReports {

    private static final Pattern REPORT =
            Pattern.compile("(?:.*/)?(?:surefire-reports|test-results/[^/]+)/TEST-([^/$]+)[^/]*\\.xml");

    /** @param type the full name of the test's top-level class */
    record Failure(String type, String test, String trace) {

        /** The test, and the first line of the innermost exception. */
        String summary() {
            String innermost = trace.replaceFirst("(?s).*\nCaused by: ", "");
            return ClassFiles.simpleName(type) + "." + test + ": "
                    + innermost.replaceFirst("(?s)\\s+at \\S+\\(.*", "").strip().replaceAll("\\s+", " ");
        }
    }

    private final List<Failure> failures = new ArrayList<>();
    private int tests;

    /** Reads all reports below the folder of a project. */
    TestReports(Path project) throws IOException {
        for (Map.Entry<String, Path> file : CodeSources.filesIn(project).entrySet()) {
            Matcher name = REPORT.matcher(file.getKey());
            if (name.matches()) {
                read(file.getValue(), name.group(1));
            }
        }
    }

    private void read(Path report, String type) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try (InputStream input = Files.newInputStream(report)) {
            XMLStreamReader xml = factory.createXMLStreamReader(input);
            String test = "";
            for (; xml.hasNext(); xml.next()) {
                switch (xml.isStartElement() ? xml.getLocalName() : "") {
                    case "testcase" -> {
                        tests++;
                        test = xml.getAttributeValue(null, "name");
                    }
                    case "skipped" -> tests--;
                    case "failure", "error" -> failures.add(new Failure(type, test, xml.getElementText()));
                    default -> {}
                }
            }
        } catch (XMLStreamException e) {
            throw new IOException("the build's report " + report.getFileName() + " is not valid XML", e);
        }
    }

    /** How many tests ran. */
    int tests() {
        return tests;
    }

    List<Failure> failures() {
        return failures;
    }
}
