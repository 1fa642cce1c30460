package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a program that reads a file relies on: its columns, or its keys with the types of their values. */
final class Fields {

    /** Keys that a file has only where there is something to say, and keys that are data. */
    private static final String OPTIONAL = "(/items\\[]/checks\\[]/hint|/statistics\\[]/theory|/deploy/files/).*";

    /** Copies of other fields, which releases up to 2.0.0 wrote into the files on a cohort. */
    private static final String COPIES = "/submissions\\[]/(exactly|nearly)Like.*|(exactly|nearly) like|one|other";

    private Fields() {}

    /** The fields in a file of an earlier release that this kit must write too. */
    static Set<String> promisedBy(Path file) {
        Set<String> fields = of(file);
        fields.removeIf(field -> field.matches(COPIES));
        return fields;
    }

    static Set<String> of(Path file) {
        String text = TextFile.read(file);
        return file.toString().endsWith(".csv")
                ? new TreeSet<>(List.of(text.lines().findFirst().orElseThrow().split(",")))
                : ofJson(text);
    }

    static Set<String> ofJson(String text) {
        Set<String> fields = new TreeSet<>();
        add("", new JsonMapper().readTree(text), fields);
        fields.removeIf(field -> field.matches(OPTIONAL));
        return fields;
    }

    private static void add(String path, JsonNode node, Set<String> fields) {
        if (!node.isNull()) {
            fields.add(path + ": " + node.getNodeType());
        }
        node.properties().forEach(field -> add(path + "/" + field.getKey(), field.getValue(), fields));
        if (node.isArray()) {
            node.forEach(element -> add(path + "[]", element, fields));
        }
    }
}
