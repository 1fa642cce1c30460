package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The record of a results folder's format. It keeps this kit out of a folder that a newer one has written. */
public final class ResultsFormat {

    public static final String FILE = "results-format.json";

    /** Raise it when a record changes in a way that an older kit would misread. */
    public static final int CURRENT = 12;

    private ResultsFormat() {}

    /** @throws UsageError if the folder has a newer format, or its record is damaged */
    public static void requireKnown(Path out) {
        int format = Files.exists(out.resolve(FILE)) ? numberIn(out.resolve(FILE)) : CURRENT;
        if (format > CURRENT) {
            throw new UsageError(out + " has the results of a newer release (format " + format
                    + "; this kit reads up to " + CURRENT + "): use that release, or name another folder");
        }
    }

    /**
     * Gives the folder its record, unless it has one.
     *
     * @throws UsageError as {@link #requireKnown} does, or if the folder cannot be written to
     */
    public static void write(Path out) {
        requireKnown(out);
        if (Files.notExists(out.resolve(FILE))) {
            new OutputFolder(out)
                    .write(
                            FILE,
                            JsonText.of(JsonNodeFactory.instance.objectNode().put("format", CURRENT)));
        }
    }

    private static int numberIn(Path file) {
        String damaged = file + " is damaged: restore it, or delete it if no newer release has used the folder";
        try {
            JsonNode format = Json.MAPPER.readTree(TextFile.read(file)).path("format");
            if (!format.isInt() || format.intValue() < CURRENT) {
                throw new UsageError(damaged);
            }
            return format.intValue();
        } catch (JacksonException e) {
            throw new UsageError(damaged, e);
        }
    }
}
