package gossipkit.grading.gradebook.export;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.output.RecordedFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/**
 * The marks of the last batch run, stored in the results folder so that the next run can list what has changed.
 *
 * @param migrated whether they were recovered from the tables, where the score is the only factor
 */
public record MarkRecord(
        String lab,
        boolean migrated,
        @JsonSetter(contentNulls = Nulls.FAIL) List<RecordedMark> marks) {

    public static final String FILE = "marks.json";

    private static final ObjectReader READER =
            Json.MAPPER.readerFor(MarkRecord.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** Reads the record of a results folder; empty if the file is missing or damaged. */
    public static Optional<MarkRecord> read(Path out) {
        Path file = out.resolve(FILE);
        try {
            return Files.exists(file) ? Optional.ofNullable(READER.readValue(file.toFile())) : Optional.empty();
        } catch (JacksonException damaged) {
            return Optional.empty();
        }
    }

    public void write(RecordedFolder out) {
        out.write(FILE, JsonText.of(Json.MAPPER.valueToTree(this)));
    }
}
