package gossipkit.grading.core.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** The parsed {@code mutations.xml}, with PIT's result for each mutation. The order depends on PIT's threads. */
public record PitFile(List<Entry> entries, FileTime written) {

    /** The statuses of a mutant that PIT has tried: those that it counts as detected, and the two of a survivor. */
    public static final Set<String> RESULTS = Set.of(
            "KILLED", "TIMED_OUT", "NON_VIABLE", "MEMORY_ERROR", "RUN_ERROR", "EQUIVALENT", "SURVIVED", "NO_COVERAGE");

    public record Entry(Element element) {

        /** PIT's result, such as {@code KILLED}. */
        public String status() {
            return element.getAttribute("status");
        }

        /** The text of a field, such as {@code sourceFile}; empty if there is none. */
        public String text(String field) {
            NodeList found = element.getElementsByTagName(field);
            return found.getLength() == 0 ? "" : found.item(0).getTextContent();
        }

        /** The mutated line, from 1; 0 if it is unknown. */
        public int line() {
            return number("lineNumber");
        }

        /** The number of the mutated instruction in its method; 0 if it is unknown. */
        public int index() {
            return number("index");
        }

        private int number(String field) {
            String number = text(field).strip();
            return number.matches("\\d{1,9}") ? Integer.parseInt(number) : 0;
        }
    }

    /**
     * Reads PIT's results.
     *
     * @param command the one that writes the file, for messages
     * @throws UsageError if there is no such file, or PIT has not written it to the end, or has not tried a mutant
     */
    public static PitFile read(Path file, String command) {
        PitFile parsed = parse(file, command);
        long untried = parsed.entries.stream()
                .filter(entry -> !RESULTS.contains(entry.status()))
                .count();
        if (untried > 0) {
            throw new UsageError(file + " has no score, since PIT has not tried " + untried + " of its "
                    + parsed.entries.size() + " mutants, as after a dry run: make it with " + command);
        }
        return parsed;
    }

    private static PitFile parse(Path file, String command) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            // The default handler also prints the error.
            parser.setErrorHandler(new DefaultHandler());
            NodeList found = parser.parse(file.toFile()).getElementsByTagName("mutation");
            return new PitFile(
                    IntStream.range(0, found.getLength())
                            .mapToObj(index -> new Entry((Element) found.item(index)))
                            .toList(),
                    Files.getLastModifiedTime(file));
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": make it with " + command);
        } catch (SAXException e) {
            throw new UsageError(
                    file + " is not a complete mutations.xml of PIT (" + e.getMessage() + "): make it with " + command);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("every Java reads XML", e);
        }
    }

    /** The mutations of the classes in a package, and below it. */
    public List<Entry> in(String packageName) {
        return entries.stream()
                .filter(entry -> entry.text("mutatedClass").startsWith(packageName + "."))
                .toList();
    }
}
