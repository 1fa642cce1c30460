package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.output.RecordedFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/**
 * The record of what {@code return} sends where. A batch deletes it when it begins, and writes it when all reports are
 * done. So it never lists the reports of two runs.
 *
 * @param collected the folder of {@code collect}, from the results folder if possible
 * @param skipped why a submission's report is not returned, a message for each
 */
public record Deliveries(String lab, String collected, List<Delivery> reports, List<String> skipped) {

    public static final String FILE = "returns.json";

    /** Has a folder with the {@link #FILES} for each report. */
    public static final String FOLDER = "returns";

    public static final String README = "README.md";
    public static final String PAGE = "report.html";

    static final List<String> FILES = List.of(README, PAGE);

    /**
     * @param repository the repository's folder among the collected ones
     * @param folder the report's folder
     * @param url without credentials
     */
    public record Delivery(String repository, String folder, String url) {

        public Path folderIn(Path results) {
            return results.resolve(FOLDER, folder);
        }
    }

    /** @throws UsageError if that folder has no such record, or a damaged one */
    public static Deliveries read(Path results) {
        Path file = results.resolve(FILE);
        if (Files.notExists(file)) {
            throw new UsageError(
                    results + " has no reports to return. It gets them when a batch has graded the code in a"
                            + " folder of collect: run that batch to its end, and name its results folder");
        }
        try {
            return Json.MAPPER
                    .readerFor(Deliveries.class)
                    .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(TextFile.read(file));
        } catch (JacksonException e) {
            throw new UsageError(file + " is damaged: run the batch again", e);
        }
    }

    public void write(RecordedFolder results) {
        results.write(FILE, JsonText.of(Json.MAPPER.valueToTree(this)));
    }
}
