package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.toml.TomlMapper;

/** A Gradle version catalog, such as {@code gradle/libs.versions.toml}. */
final class VersionCatalog {

    /** Matches a statement such as {@code library("maps", "org.road", "maps").versionRef("road")}. */
    private static final Pattern DECLARATION =
            Pattern.compile("\\b(version|library|bundle)\\s*\\(([^)]*)\\)+(\\s*\\.version(Ref)?\\W+([\\w.+-]+))?");

    private static final Pattern LITERAL = Pattern.compile("['\"]([^'\"]*)['\"]");

    private final ObjectNode tables;

    /**
     * @param statements those of the catalog's block in the settings, which add to its file
     * @throws UsageError if the file is not TOML
     */
    VersionCatalog(Optional<Path> file, String statements) {
        tables = file.map(VersionCatalog::read).orElseGet(JsonNodeFactory.instance::objectNode);
        DECLARATION.matcher(statements).results().forEach(this::declare);
    }

    private static ObjectNode read(Path file) {
        try {
            return new TomlMapper().readValue(TextFile.read(file), ObjectNode.class);
        } catch (JacksonException e) {
            throw new UsageError(file + " is not valid TOML: " + e.getOriginalMessage() + ". Correct it", e);
        }
    }

    /** Adds a statement as a file would have it. One whose arguments are computed is left out. */
    private void declare(MatchResult statement) {
        List<String> literals = LITERAL.matcher(statement.group(2))
                .results()
                .map(literal -> literal.group(1))
                .toList();
        if (literals.size() < 2) {
            return;
        }
        String alias = literals.getFirst();
        List<String> values = literals.subList(1, literals.size());
        if (statement.group(1).equals("version")) {
            tables.withObjectProperty("versions").put(alias, values.getFirst());
        } else if (statement.group(1).equals("bundle")) {
            values.forEach(tables.withObjectProperty("bundles").putArray(alias)::add);
        } else {
            ObjectNode library = tables.withObjectProperty("libraries").putObject(alias);
            library.put("module", String.join(":", values));
            if (statement.group(3) != null) {
                library.putObject("version").put(statement.group(4) == null ? "require" : "ref", statement.group(5));
            }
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
