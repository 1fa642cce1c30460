package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** PIT's {@code mutations.xml}, about any number of labs. The package of a mutated class tells its lab. */
final class PitXml {

    private static final Pattern TEST = Pattern.compile("\\[class:[^\\]]*?(\\w+)\\]/\\[\\w+:(\\w+)");
    private static final Pattern NO_CODE = Pattern.compile("(//|/\\*|\\*/|\\* @|import |package ).*|\\*?");

    private final List<Element> entries;
    private final FileTime written;

    private PitXml(List<Element> entries, FileTime written) {
        this.entries = entries;
        this.written = written;
    }

    /** @throws UsageError if there is no such file, or PIT has not written it to the end */
    static PitXml read(Path file) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            // The default handler also prints the error.
            parser.setErrorHandler(new DefaultHandler());
            NodeList found = parser.parse(file.toFile()).getElementsByTagName("mutation");
            return new PitXml(
                    IntStream.range(0, found.getLength())
                            .mapToObj(index -> (Element) found.item(index))
                            .toList(),
                    Files.getLastModifiedTime(file));
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": make it with mvn -Pmutation verify");
        } catch (SAXException e) {
            throw new UsageError(file + " is not a complete mutations.xml of PIT (" + e.getMessage()
                    + "): make it with mvn -Pmutation verify");
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("every Java reads XML", e);
        }
    }

    FileTime written() {
        return written;
    }

    /** Whether it has mutations of that lab's reference. */
    boolean covers(Lab lab) {
        return !in(referencePackage(lab)).isEmpty();
    }

    static String referencePackage(Lab lab) {
        return "gossipkit.solution." + lab;
    }

    /**
     * The mutations in one package, in the order of the sources: PIT's own order depends on its threads.
     *
     * @param sources the text of the mutated files, by name
     * @param checks the checks that may be named as killers
     * @return empty if a mutation is in a line that has no code: then PIT has seen other sources
     */
    Optional<PitResults> results(String packageName, SortedMap<String, String> sources, Collection<CheckInfo> checks) {
        Map<String, String> checkIds = checks.stream()
                .collect(Collectors.toMap(
                        check -> testName(
                                check.type().getSimpleName(), check.method().getName()),
                        CheckInfo::id,
                        (one, other) -> one));
        List<PitMutation> mutations = new ArrayList<>();
        for (Element entry : in(packageName)) {
            String source = sourceLine(sources, entry);
            if (NO_CODE.matcher(source).matches()) {
                return Optional.empty();
            }
            mutations.add(mutation(entry, source, checkIds));
        }
        mutations.sort(Comparator.comparing(PitMutation::file)
                .thenComparingInt(PitMutation::line)
                .thenComparing(PitMutation::toString));
        return Optional.of(new PitResults(List.copyOf(mutations)));
    }

    private List<Element> in(String packageName) {
        return entries.stream()
                .filter(entry -> text(entry, "mutatedClass").startsWith(packageName + "."))
                .toList();
    }

    private static PitMutation mutation(Element entry, String source, Map<String, String> checkIds) {
        String file = text(entry, "sourceFile");
        String mutator = text(entry, "mutator");
        return new PitMutation(
                file,
                lineNumber(entry),
                source,
                file.replace(".java", ".") + text(entry, "mutatedMethod"),
                mutator.substring(mutator.lastIndexOf('.') + 1),
                text(entry, "description"),
                entry.getAttribute("status"),
                killers(text(entry, "killingTests"), checkIds),
                Optional.empty());
    }

    private static String sourceLine(SortedMap<String, String> sources, Element entry) {
        List<String> lines =
                sources.getOrDefault(text(entry, "sourceFile"), "").lines().toList();
        int line = lineNumber(entry);
        return line < 1 || line > lines.size() ? "" : lines.get(line - 1).strip();
    }

    private static int lineNumber(Element entry) {
        String number = text(entry, "lineNumber").strip();
        return number.matches("\\d{1,9}") ? Integer.parseInt(number) : 0;
    }

    /** The ids of the checks in a list of tests that PIT separates by bars, sorted. */
    private static List<String> killers(String tests, Map<String, String> checkIds) {
        return Arrays.stream(tests.split("\\|"))
                .map(TEST::matcher)
                .filter(Matcher::find)
                .map(found -> checkIds.get(testName(found.group(1), found.group(2))))
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .toList();
    }

    /** Under Maven, PIT runs the checks in classes that inherit them: LeaveTest has those of LeaveChecks. */
    private static String testName(String type, String method) {
        return type.replaceFirst("(Test|Checks)$", "") + "." + method;
    }

    private static String text(Element entry, String name) {
        NodeList found = entry.getElementsByTagName(name);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent();
    }
}
