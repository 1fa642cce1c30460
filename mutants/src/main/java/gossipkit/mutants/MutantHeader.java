package gossipkit.mutants;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a diff says about itself before its first {@code ---}: lines of {@code key: value}, where an indented line
 * continues the value above it.
 *
 * @param fields the values by their keys: those in {@link #REQUIRED}, and {@code letter}, the exercise sheet's letter
 *     for the mistake, if it has one
 */
public record MutantHeader(Map<String, String> fields) {

    private static final List<String> REQUIRED =
            List.of("id", "title", "rule", "origin", "declared", "belief", "wrong");
    private static final String NO_RULE = "-";
    private static final String LETTER = "letter";
    private static final Set<String> ORIGINS = Set.of("sheet", "kit", "pit");

    /** A mutant of PIT has no author who believed something, and its lab may have no rules. */
    private static final Set<String> OPTIONAL_FOR_PIT = Set.of("rule", "belief");

    /**
     * Reads a header.
     *
     * @param id the diff's file name, without {@code .diff}
     * @param lines those before the first {@code ---}
     * @throws BrokenMutant if a field is missing, unknown, repeated or empty
     */
    static MutantHeader parse(String id, List<String> lines) {
        Map<String, String> fields = fields(lines);
        if ("pit".equals(fields.get("origin"))) {
            OPTIONAL_FOR_PIT.forEach(key -> fields.putIfAbsent(key, ""));
        }
        fields.replace("rule", NO_RULE, "");
        for (String key : REQUIRED) {
            require(fields.containsKey(key), "the header has no " + key, "");
        }
        require(fields.get("id").equals(id), "the header's id is " + fields.get("id"), "id:");
        require(ORIGINS.contains(fields.get("origin")), "origin must be sheet, kit or pit", "origin:");
        return new MutantHeader(fields);
    }

    /** A header to be filled in. */
    public static List<String> blank(String id) {
        return List.of("id: " + id, "title:", "rule:", "origin: kit", "declared:", "belief:", "wrong:");
    }

    private static Map<String, String> fields(List<String> lines) {
        Map<String, String> fields = new TreeMap<>();
        String key = "";
        for (String line : lines) {
            if (line.startsWith(" ") && !key.isEmpty()) {
                fields.merge(key, unquoted(line), (value, more) -> value + " " + more);
            } else if (!line.isBlank()) {
                key = keyOf(line);
                String value = unquoted(line.substring(key.length() + 1));
                require(!value.isEmpty(), "the header's " + key + " is empty", line);
                require(fields.put(key, value) == null, "the header has " + key + " twice", line);
            }
        }
        return fields;
    }

    private static String keyOf(String line) {
        int colon = line.indexOf(':');
        require(colon > 0, "not a header line: " + line, line);
        String key = line.substring(0, colon);
        require(REQUIRED.contains(key) || key.equals(LETTER), "unknown header field " + key, line);
        return key;
    }

    private static String unquoted(String value) {
        return value.strip().replaceAll("^\"|\"$", "");
    }

    private static void require(boolean holds, String otherwise, String lineStart) {
        if (!holds) {
            throw new BrokenMutant(otherwise, lineStart);
        }
    }

    public String id() {
        return fields.get("id");
    }

    /** The sheet's letter for it, or nothing. */
    public String letter() {
        return fields.getOrDefault(LETTER, "");
    }
}
