package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.base.WireText;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.commons.lang3.StringUtils;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads the files of a grade, each as its own reader would: a person or a platform. */
final class ReportReader {

    private static final String GRADED = Verdict.GRADED.name();
    // Only the table: what a submission says may look like more of it.
    private static final Pattern TEXT_ITEM =
            Pattern.compile("(?:\\A(?:.+\\n)+\\n|\\G)  (\\w+) +\\w+ +\\[[#.]{10}\\] +([\\d.]+) / +\\d+.*\\n");
    private static final Pattern TEXT_SCORE = Pattern.compile(
            "^  score ([\\d.]+) of (\\d+), [^\\n]*\\n(?:  mark of the code: ([\\d.]+) .*\\n)?(?:  bonus [\\d.]+ of 100, xp \\d+\\n)?\\z",
            Pattern.MULTILINE);
    private static final Pattern MARKDOWN_ITEM =
            Pattern.compile("(?:-\\|\\n|\\G)\\| \\d+ \\| `(\\w+)` \\| \\w+ \\| ([\\d.]+) \\|.*\\n");
    private static final Pattern MARKDOWN_SCORE = Pattern.compile("\\A# .+: ([\\d.]+) of (\\d+)");

    // What a submission says has no tags: it is escaped.
    private static final Pattern HTML_ITEM = Pattern.compile("<strong data-item=\"(\\w+)\">([\\d.]+)</strong>");
    private static final Pattern HTML_SCORE =
            Pattern.compile("<strong id=\"score\"[^>]*>([\\d.]+)</strong>.*<span id=\"max-score\">(\\d+)</span>");

    /** A box for something else has a name in several words. */
    private static final Pattern ITEM = Pattern.compile("\\w+");

    private static final Pattern JUNIT_ITEM = Pattern.compile("item\\.(\\w+)\\.points");

    private ReportReader() {}

    /**
     * What one file says of a grade.
     *
     * @param score the points in all; in the files for platforms, the mark
     * @param maxScore what they are out of
     * @param items the points of each item by its id; empty if there is no grade
     */
    record Told(BigDecimal score, BigDecimal maxScore, Map<String, BigDecimal> items) {

        /** What a file tells that has no score. */
        static final Told NO_SCORE = new Told(BigDecimal.ZERO, BigDecimal.ZERO, Map.of());
    }

    /** @throws GraderFault if nobody could read that */
    static Told read(String name, String content) {
        try {
            return switch (name) {
                case "report.json" -> json(WireText.read(content, JsonNode.class));
                case "report.txt" -> printed(content, TEXT_SCORE, TEXT_ITEM);
                case "report.md" -> printed(beforeCode(content), MARKDOWN_SCORE, MARKDOWN_ITEM);
                case "report.html" ->
                    printed(StringUtils.substringBefore(content, "<h2 id=\"bonus\""), HTML_SCORE, HTML_ITEM);
                case "junit.xml" -> junit(document(content));
                case "gradescope.json" -> gradescope(WireText.read(content, JsonNode.class));
                case "classroom.json" -> classroom(WireText.read(content, JsonNode.class));
                default -> throw new GraderFault("no reader is known for " + name);
            };
        } catch (ParserConfigurationException | SAXException | IOException | JacksonException e) {
            throw new GraderFault("a report cannot be read back", e);
        }
    }

    /** The mark that report.txt shows below the score; empty if the mark is the score. */
    static Optional<BigDecimal> markIn(String text) {
        return TEXT_SCORE
                .matcher(text)
                .results()
                .findFirst()
                .map(found -> found.group(3))
                .map(BigDecimal::new);
    }

    private static Told json(JsonNode root) {
        if (!Verdict.valueOf(root.get("verdict").asString("")).hasScore()) {
            return Told.NO_SCORE;
        }
        Map<String, BigDecimal> items = new LinkedHashMap<>();
        if (root.get("verdict").asString("").equals(GRADED)) {
            root.get("items")
                    .forEach(item -> items.put(
                            item.get("id").asString(""), item.get("points").decimalValue()));
        }
        return new Told(root.get("score").decimalValue(), root.get("maxScore").decimalValue(), items);
    }

    private static String beforeCode(String markdown) {
        return markdown.substring(0, markdown.indexOf("```"));
    }

    private static Told printed(String content, Pattern score, Pattern item) {
        Matcher total = score.matcher(content);
        if (!total.find()) {
            if (content.contains("no score")) {
                return Told.NO_SCORE;
            }
            throw new GraderFault("a report has no score: " + content);
        }
        Map<String, BigDecimal> items = new LinkedHashMap<>();
        for (MatchResult line : item.matcher(content).results().toList()) {
            items.put(line.group(1), new BigDecimal(line.group(2)));
        }
        return new Told(new BigDecimal(total.group(1)), new BigDecimal(total.group(2)), items);
    }

    private static Told junit(Document document) {
        NodeList properties = document.getElementsByTagName("property");
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < properties.getLength(); i++) {
            Element property = (Element) properties.item(i);
            values.put(property.getAttribute("name"), property.getAttribute("value"));
        }
        if (!Verdict.valueOf(values.get("verdict")).hasScore()) {
            return Told.NO_SCORE;
        }
        Map<String, BigDecimal> items = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            Matcher item = JUNIT_ITEM.matcher(name);
            if (item.matches() && GRADED.equals(values.get("verdict"))) {
                items.put(item.group(1), new BigDecimal(value));
            }
        });
        return new Told(new BigDecimal(values.get("score")), new BigDecimal(values.get("maxScore")), items);
    }

    private static Told gradescope(JsonNode root) {
        Map<String, BigDecimal> items = new LinkedHashMap<>();
        BigDecimal maxScore = BigDecimal.ZERO;
        for (JsonNode test : root.get("tests")) {
            String name = test.get("name").asString("");
            if (ITEM.matcher(name).matches()) {
                items.put(name, test.get("score").decimalValue());
            }
            maxScore = maxScore.add(test.path("max_score").asDecimal());
        }
        return root.has("score") ? new Told(root.get("score").decimalValue(), maxScore, items) : Told.NO_SCORE;
    }

    /** As GitHub Classroom reads it: it adds the scores as doubles. */
    private static Told classroom(JsonNode root) {
        Map<String, BigDecimal> items = new LinkedHashMap<>();
        double sum = 0;
        for (JsonNode test : root.get("tests")) {
            String name = test.get("name").asString("").replaceAll(":.*", "");
            if (ITEM.matcher(name).matches()) {
                items.put(name, test.get("score").decimalValue().setScale(1, RoundingMode.HALF_UP));
            }
            sum += test.path("score").asDouble();
        }
        boolean scored = root.at("/tests/0").has("score");
        return scored ? new Told(BigDecimal.valueOf(sum), root.get("max_score").decimalValue(), items) : Told.NO_SCORE;
    }

    private static Document document(String content) throws ParserConfigurationException, SAXException, IOException {
        return DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(content)));
    }
}
