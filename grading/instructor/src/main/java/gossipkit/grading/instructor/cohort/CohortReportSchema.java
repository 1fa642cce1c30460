package gossipkit.grading.instructor.cohort;

import com.fasterxml.jackson.databind.json.JsonMapper;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A format version of the cohort report's files, such as {@code class.json}. The second keeps the keys and columns of
 * the first, except that {@code similar} lists groups instead of pairs.
 */
public enum CohortReportSchema {
    FIRST,
    SECOND;

    private static final String JSON_FILE = "class.json";

    /**
     * The requested schema, or else the schema that the folder already has, which its readers expect.
     *
     * @throws UsageError if there is none with that number
     */
    public static CohortReportSchema choose(Optional<Integer> asked, Path out, Consumer<String> notices) {
        if (asked.isPresent()) {
            if (asked.get() < 1 || asked.get() > values().length) {
                throw new UsageError("--schema is 1 or 2");
            }
            return values()[asked.get() - 1];
        }
        if (!hasFirstSchema(out.resolve(JSON_FILE))) {
            return SECOND;
        }
        notices.accept(out.resolve(JSON_FILE) + " has schema 1 and keeps it; --schema 2 switches to the current one");
        return FIRST;
    }

    private static boolean hasFirstSchema(Path file) {
        try {
            return Files.isRegularFile(file)
                    && new JsonMapper().readTree(file.toFile()).path("schema").asInt() == 1;
        } catch (IOException damaged) {
            // No program can read it, and the batch is about to replace it.
            return false;
        }
    }

    /** The content of each file of the report, by its name. */
    public Map<String, String> files(ClassReport report) {
        Map<String, String> files = ClassTables.of(report, this);
        files.put(JSON_FILE, ClassJson.of(report, this));
        files.put("class.md", ClassMarkdown.of(report));
        files.put("class.html", ClassPage.of(report));
        return files;
    }
}
