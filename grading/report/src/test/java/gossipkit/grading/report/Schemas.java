package gossipkit.grading.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import java.net.URI;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.json.JsonMapper;

/** Validates documents against {@code grading/schemas}. The schemas reject each key that they do not describe. */
public final class Schemas {

    public static final Path FOLDER = Checkout.path("grading/schemas");

    private static final SchemaRegistry REGISTRY = SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_7,
            registry -> registry.schemas(location -> TextFile.read(Path.of(URI.create(location)))));

    private Schemas() {}

    /** Validates a JSON or YAML file against the schema that is named after it. */
    public static void assertValid(Path file) {
        String[] name = file.getFileName().toString().split("\\.");
        String text = TextFile.read(file);
        assertValid(name[0], name[1].equals("yaml") ? yamlToJson(text) : text);
    }

    /** Validates JSON against the schema with that name, such as {@code report}. */
    public static void assertValid(String schema, String json) {
        String location = FOLDER.resolve(schema + ".schema.json").toUri().toString();
        assertThat(REGISTRY.getSchema(SchemaLocation.of(location)).validate(json, InputFormat.JSON))
                .as(location)
                .isEmpty();
    }

    public static String yamlToJson(String yaml) {
        Object document = new Load(LoadSettings.builder().build()).loadFromString(yaml);
        return new JsonMapper().valueToTree(document).toString();
    }
}
