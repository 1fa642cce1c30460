package gossipkit.grading.core.base;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.OptionalLong;

/** How every JSON file of the kit is written: the same bytes on every platform. */
public final class JsonText {

    private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");
    private static final Separators SEPARATORS = Separators.createDefaultInstance()
            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
            .withArrayEmptySeparator("");
    // ASCII only, so that no console or pipe with another encoding can spoil it.
    private static final ObjectWriter WRITER = Json.MAPPER
            .writer(new DefaultPrettyPrinter(SEPARATORS)
                    .withObjectIndenter(INDENTER)
                    .withArrayIndenter(INDENTER))
            .with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private JsonText() {}

    /** A seed, or null: whoever reads it sees that it is not told. */
    public static JsonNode seed(OptionalLong seed) {
        return seed.isPresent() ? LongNode.valueOf(seed.getAsLong()) : NullNode.getInstance();
    }

    /** Indented, in the order of the keys, with a line end at its end. */
    public static String of(ObjectNode document) {
        try {
            return WRITER.writeValueAsString(document) + "\n";
        } catch (JsonProcessingException e) {
            throw new GraderFault("a report cannot be written as JSON", e);
        }
    }
}
