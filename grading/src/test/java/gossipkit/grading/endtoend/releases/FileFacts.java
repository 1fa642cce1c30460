package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What must stay the same in a file, by name: its fields and its marks. */
final class FileFacts {

    /** The keys whose values are compared. Of other keys, only the type is. */
    private static final Set<String> MARK_KEYS = Set.of(
            "score",
            "maxScore",
            "max_score",
            "max-score",
            "points",
            "maxPoints",
            "passMark",
            "passed",
            "verdict",
            "correct",
            "schema");

    /** The tables whose cells are compared. Of other tables, only the header is. */
    private static final Set<String> MARK_TABLES = Set.of("grades.csv", "final.csv", "gradebook.csv");

    private static final Set<String> SENTENCE_COLUMNS = Set.of("reason", "remark");

    private final Map<String, String> facts = new TreeMap<>();

    private FileFacts() {}

    static Map<String, String> of(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".csv")) {
            return ofTable(TextFile.read(file), MARK_TABLES.contains(name));
        }
        return name.endsWith(".json") && !name.endsWith(".schema.json") ? ofJson(TextFile.read(file)) : Map.of();
    }

    static Map<String, String> ofJson(String text) throws IOException {
        FileFacts file = new FileFacts();
        JsonNode root = new JsonMapper().readTree(text);
        // The shared schema of mutation reports has the paths of the sources as keys.
        Fields.ofJson(text)
                .forEach(field ->
                        file.facts.put(field.replaceFirst("^/(files|testFiles)/.*\\.java", "/$1/FILE"), "present"));
        if (root.has("schemaVersion")) {
            int mutants =
                    root.findValues("mutants").stream().mapToInt(JsonNode::size).sum();
            file.facts.put("mutants", String.valueOf(mutants));
        }
        file.addMarks("", root);
        return file.facts;
    }

    private static Map<String, String> ofTable(String text, boolean hasMarks) throws IOException {
        Map<String, String> facts = new TreeMap<>();
        try (CSVParser table =
                CSVParser.parse(text, CSVFormat.DEFAULT.builder().setHeader().get())) {
            List<CSVRecord> rows = table.getRecords();
            for (String column : table.getHeaderNames()) {
                facts.put(
                        "place of " + column,
                        String.valueOf(table.getHeaderMap().get(column)));
                if (hasMarks && !SENTENCE_COLUMNS.contains(column)) {
                    rows.forEach(row -> facts.put(column + " of " + row.get(0), row.get(column)));
                }
            }
        }
        return facts;
    }

    private void addMarks(String path, JsonNode node) {
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            String place = path + "/" + field.getKey();
            JsonNode value = field.getValue();
            if (value.isContainer()) {
                addMarks(place, value);
            } else if (MARK_KEYS.contains(field.getKey())) {
                facts.put(
                        place,
                        value.isNumber()
                                ? value.decimalValue().stripTrailingZeros().toPlainString()
                                : value.asString());
            }
        }
        if (node.isArray()) {
            for (int index = 0; index < node.size(); index++) {
                JsonNode element = node.get(index);
                addMarks(path + "[" + element.path("id").asString(String.valueOf(index)) + "]", element);
            }
        }
    }
}
