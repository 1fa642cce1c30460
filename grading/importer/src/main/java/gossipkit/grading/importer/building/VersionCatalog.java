package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/** A Gradle version catalog, such as {@code gradle/libs.versions.toml}. */
final class VersionCatalog {

    private final JsonNode tables;

    /** @throws UsageError if the file is not TOML */
    VersionCatalog(Path file) {
        try {
            tables = new TomlMapper().readTree(TextFile.read(file));
        } catch (JacksonException e) {
            throw new UsageError(file + " is not valid TOML: " + e.getOriginalMessage() + ". Correct it", e);
        }
    }

    /** The libraries that a script means by {@code libs.ALIAS}, such as {@code commons.lang} or {@code bundles.db}. */
    List<Coordinates> libraries(String alias) {
        Stream<String> aliases = alias.startsWith("bundles.")
                ? entry("bundles", alias.substring("bundles.".length())).stream()
                        .flatMap(JsonNode::valueStream)
                        .map(VersionCatalog::textOf)
                : Stream.of(alias);
        return aliases.flatMap(one -> entry("libraries", one).flatMap(this::library).stream())
                .toList();
    }

    private Optional<JsonNode> entry(String table, String alias) {
        return tables.path(table)
                .propertyStream()
                .filter(entry -> accessor(entry.getKey()).equals(accessor(alias)))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static String accessor(String alias) {
        return alias.replaceAll("[-_]", ".");
    }

    private Optional<Coordinates> library(JsonNode entry) {
        if (entry.isString()) {
            return Coordinates.parse(textOf(entry));
        }
        String module = entry.has("module")
                ? textOf(entry.path("module"))
                : textOf(entry.path("group")) + ":" + textOf(entry.path("name"));
        JsonNode declared = entry.path("version");
        String version = declared.has("ref")
                ? entry("versions", textOf(declared.path("ref")))
                        .map(VersionCatalog::version)
                        .orElse("")
                : version(declared);
        return Coordinates.parse(version.isEmpty() ? module : module + ":" + version);
    }

    /** In a rich version, {@code prefer} counts only if no stronger term names a single version. */
    private static String version(JsonNode version) {
        List<String> terms = Stream.of(
                        version, version.path("strictly"), version.path("require"), version.path("prefer"))
                .map(VersionCatalog::textOf)
                .filter(term -> !term.isEmpty())
                .toList();
        return terms.stream()
                .filter(term -> !Coordinates.isRange(term))
                .findFirst()
                .orElse(terms.isEmpty() ? "" : terms.getFirst());
    }

    private static String textOf(JsonNode node) {
        return node.isString() ? node.stringValue() : "";
    }
}
