package gossipkit.grading.core.base;

import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** How every JSON file of the kit is written: the same bytes on every platform. */
public final class JsonText {

    private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");
    private static final Separators SEPARATORS = Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
            .withObjectEmptySeparator(" ")
            .withArrayEmptySeparator("");
    // ASCII only, so that no console or pipe with another encoding can spoil it.
    private static final ObjectWriter WRITER = Json.MAPPER
            .writer()
            .with(new DefaultPrettyPrinter(SEPARATORS)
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
        } catch (JacksonException e) {
            throw new GraderFault("a report cannot be written as JSON", e);
        }
    }
}
