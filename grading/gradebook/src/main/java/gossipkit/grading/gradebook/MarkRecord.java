package gossipkit.grading.gradebook;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.OutputFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The marks of the last batch run, stored in the results folder so that the next run can list what has changed.
 *
 * @param migrated whether they come from the tables of an earlier release, which record only the score
 */
public record MarkRecord(String lab, boolean migrated, List<RecordedMark> marks) {

    public static final String FILE = "marks.json";

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
            .build();

    /** Reads the record of a results folder; empty if the file is missing or damaged. */
    public static Optional<MarkRecord> read(Path out, Consumer<String> warnings) {
        Path file = out.resolve(FILE);
        try {
            return Files.exists(file)
                    ? Optional.ofNullable(JSON.readValue(file.toFile(), MarkRecord.class))
                    : Optional.empty();
        } catch (IOException e) {
            warnings.accept(file + " cannot be read, so this run compares its marks with " + Gradebook.MARKS);
            return Optional.empty();
        }
    }

    public void write(OutputFolder out) {
        out.write(FILE, JsonText.of(JSON.valueToTree(this)));
    }
}
