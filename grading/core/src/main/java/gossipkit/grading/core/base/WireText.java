package gossipkit.grading.core.base;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;

/** What processes of one and the same kit tell each other, and what one call leaves to the next: one line of JSON. */
public final class WireText {

    /** Components of records only: what they compute of themselves is not to be kept. An absent list is empty. */
    private static final JsonMapper MAPPER = Json.MAPPER
            .rebuild()
            .visibility(PropertyAccessor.ALL, Visibility.NONE)
            .visibility(PropertyAccessor.FIELD, Visibility.ANY)
            .withConfigOverride(
                    List.class, lists -> lists.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .build();

    private WireText() {}

    /** The line for a record; for a report, with what {@code report.json} leaves out. */
    public static String of(Record value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new GraderFault("this cannot be told to another process: " + e.getMessage(), e);
        }
    }

    /** The other way round. */
    public static <T> T read(String line, Class<T> kind) throws JsonProcessingException {
        return MAPPER.readValue(line, kind);
    }

    /** Reads a line that is parsed already. */
    public static <T> T read(JsonNode tree, Class<T> kind) throws JsonProcessingException {
        return MAPPER.treeToValue(tree, kind);
    }
}
