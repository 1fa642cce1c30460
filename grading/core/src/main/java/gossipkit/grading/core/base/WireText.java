package gossipkit.grading.core.base;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What processes of one and the same kit tell each other, and what one call leaves to the next: one line of JSON. */
public final class WireText {

    /** Components of records only: what they compute of themselves is not to be kept. An absent list is empty. */
    private static final JsonMapper MAPPER = Json.MAPPER
            .rebuild()
            .changeDefaultVisibility(visible -> visible.with(Visibility.NONE).withFieldVisibility(Visibility.ANY))
            .withConfigOverride(
                    List.class, lists -> lists.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .build();

    private WireText() {}

    /** The line for a record; for a report, with what {@code report.json} leaves out. */
    public static String of(Record value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JacksonException e) {
            throw new GraderFault("this cannot be told to another process: " + e.getMessage(), e);
        }
    }

    /** The other way round. */
    public static <T> T read(String line, Class<T> kind) {
        return MAPPER.readValue(line, kind);
    }

    /** Reads a line that is parsed already. */
    public static <T> T read(JsonNode tree, Class<T> kind) {
        return MAPPER.treeToValue(tree, kind);
    }
}
