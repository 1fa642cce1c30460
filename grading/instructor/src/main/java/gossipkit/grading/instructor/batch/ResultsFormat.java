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
    public static final int CURRENT = 13;

    /** Earlier formats have no record of their number. */
    private static final int FIRST_RECORDED = 12;

    private ResultsFormat() {}

    /** @throws UsageError if the folder has a newer format, or its record is damaged */
    public static void requireKnown(Path out) {
        int format = of(out);
        if (format > CURRENT) {
            throw new UsageError(out + " has the results of a newer release (format " + format
                    + "; this kit reads up to " + CURRENT + "): use that release, or name another folder");
        }
    }

    /**
     * Records that the folder has today's format.
     *
     * @throws UsageError as {@link #requireKnown} does, or if the folder cannot be written to
     */
    public static void write(Path out) {
        requireKnown(out);
        if (isOutdated(out)) {
            new OutputFolder(out)
                    .write(
                            FILE,
                            JsonText.of(JsonNodeFactory.instance.objectNode().put("format", CURRENT)));
        }
    }

    public static boolean isOutdated(Path out) {
        return of(out) < CURRENT;
    }

    private static int of(Path out) {
        return Files.exists(out.resolve(FILE)) ? numberIn(out.resolve(FILE)) : FIRST_RECORDED - 1;
    }

    private static int numberIn(Path file) {
        String damaged = file + " is damaged: restore it, or delete it if no newer release has used the folder";
        try {
            JsonNode format = Json.MAPPER.readTree(TextFile.read(file)).path("format");
            if (!format.isInt() || format.intValue() < FIRST_RECORDED) {
                throw new UsageError(damaged);
            }
            return format.intValue();
        } catch (JacksonException e) {
            throw new UsageError(damaged, e);
        }
    }
}
