package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.MarkColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/** The marks that the kit has exported from a results folder. Any other mark in the roster is the instructor's. */
public final class ExportRecord {

    public static final String FILE = "exports.json";

    private static final ObjectReader READER =
            Json.MAPPER.readerFor(Content.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /**
     * One exported mark. It may never have been uploaded.
     *
     * @param kind what was graded, such as the code or the tests
     * @param mark the text of the cell; empty if the instructor had entered the same mark before
     * @param remark the kit's text in the comment
     * @param migrated whether it was recovered from the tables, so that the folder may not have kept its adjustments
     */
    public record Export(String column, String learner, String kind, String mark, String remark, boolean migrated) {}

    private record Content(List<Export> exports) {}

    private record Cell(String column, String learner) {}

    private final Map<Cell, List<Export>> byCell;

    private ExportRecord(List<Export> exports) {
        byCell = exports.stream()
                .collect(Collectors.groupingBy(
                        export -> new Cell(export.column, export.learner), LinkedHashMap::new, Collectors.toList()));
    }

    /**
     * Reads the record of a results folder. Without one, nothing has been exported.
     *
     * @throws UsageError if the record is damaged
     */
    public static ExportRecord read(Path out) {
        Path file = out.resolve(FILE);
        if (!Files.exists(file)) {
            return new ExportRecord(List.of());
        }
        String damaged =
                " is damaged: restore it, or delete it. The kit may then take its earlier marks in the roster for yours";
        try {
            Content content = READER.readValue(TextFile.contentOf(file));
            if (content == null || content.exports.contains(null)) {
                throw new UsageError(file + damaged);
            }
            return new ExportRecord(content.exports);
        } catch (JacksonException e) {
            throw new UsageError(file + damaged, e);
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }

    /** The exports to a learner's cell, the oldest first. */
    public List<Export> to(MarkColumn column, Learner learner) {
        return byCell.getOrDefault(new Cell(column.key(), learner.key()), List.of());
    }

    /** A copy in which the given exports replace all earlier exports to the same cells. */
    public ExportRecord with(List<Export> exports) {
        ExportRecord next = new ExportRecord(all());
        next.byCell.putAll(new ExportRecord(exports).byCell);
        return next;
    }

    private List<Export> all() {
        return byCell.values().stream().flatMap(List::stream).toList();
    }

    /** Replaces the file in one step, so a batch that is killed leaves it whole. */
    public void write(RecordedFolder out) {
        if (!byCell.isEmpty()) {
            out.write(FILE, JsonText.of(Json.MAPPER.valueToTree(new Content(all()))));
        }
    }
}
