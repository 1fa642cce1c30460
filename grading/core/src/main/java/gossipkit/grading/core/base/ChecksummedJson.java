package gossipkit.grading.core.base;

import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores a grading result as one line of JSON whose first field is a checksum. The checksum covers the name of the
 * entry too, so a copy of another result is rejected. It uses no secret, and so does not stop a forger.
 */
public final class ChecksummedJson {

    private static final int PREFIX_CHARS = checksumPrefix("", "").length();

    private ChecksummedJson() {}

    public static String write(String name, Record value) {
        String fields = WireText.of(value).substring(1);
        return checksumPrefix(name, fields) + fields;
    }

    /** The result in a line that was stored under that name, unless the line is damaged or edited. */
    public static <T> Optional<T> read(String name, String line, Class<T> kind) {
        String fields = line.substring(Math.min(PREFIX_CHARS, line.length())).stripTrailing();
        if (!line.startsWith(checksumPrefix(name, fields))) {
            return Optional.empty();
        }
        try {
            JsonNode result = Json.MAPPER.readTree("{" + fields);
            addDefaults(result);
            return Optional.of(WireText.read(result, kind));
        } catch (JacksonException anotherFormat) {
            return Optional.empty();
        }
    }

    /** Gives the result of an earlier release today's keys. {@link WireText} fills in lists and optional values. */
    private static void addDefaults(JsonNode result) {
        for (ObjectNode report : objectsWith("bonusItems", result)) {
            report.putIfAbsent("visiblePrinted", report.stringNode(""));
        }
        for (ObjectNode check : objectsWith("essential", result)) {
            ObjectNode suspects = check.withObjectProperty("suspects");
            // Without the names of methods, suspicious lines are grouped by file.
            suspects.putIfAbsent(
                    "methods",
                    suspects.arrayNode().addAll(suspects.path("lines").findValues("file")));
        }
        objectsWith("omission", result).forEach(failure -> failure.remove("omission"));
        // The stored diagram has its marks already.
        objectsWith("firstBlamedCall", result).forEach(failure -> failure.remove("firstBlamedCall"));
    }

    private static List<ObjectNode> objectsWith(String key, JsonNode result) {
        return result.findParents(key).stream().map(ObjectNode.class::cast).toList();
    }

    private static String checksumPrefix(String name, String fields) {
        return "{\"sha256\":\"" + new Sha256().addPart(name).addPart(fields).hex() + "\",";
    }
}
