package gossipkit.grading.gradebook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compat.LegacyExportRemark;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.MarkColumn;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RosterFormat;
import gossipkit.grading.gradebook.table.CellNumbers;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The marks that the kit has exported from a results folder. Any other mark in the roster is the instructor's. */
public final class ExportRecord {

    static final String FILE = "exports.json";

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    /**
     * One exported mark. It may never have been uploaded.
     *
     * @param kind what was graded, such as the code or the tests
     * @param mark the text of the cell; empty if the instructor had entered the same mark before
     * @param remark the kit's text in the comment
     * @param migrated whether it was recovered from an older release's files, which have no copy of the adjustments
     */
    record Export(String column, String learner, String kind, String mark, String remark, boolean migrated) {}

    private record Content(List<Export> exports) {}

    private record Cell(String column, String learner) {}

    private final Map<Cell, List<Export>> byCell;

    private ExportRecord(List<Export> exports) {
        byCell = exports.stream()
                .collect(Collectors.groupingBy(
                        export -> new Cell(export.column, export.learner), LinkedHashMap::new, Collectors.toList()));
    }

    /**
     * Reads the record of a results folder, or builds it from the files of a release that kept no record.
     *
     * @param assignment the name of the column for the marks
     * @throws UsageError if the record is damaged
     */
    public static ExportRecord of(Path out, String assignment, String kind, Consumer<String> warnings) {
        Path file = out.resolve(FILE);
        if (Files.exists(file)) {
            return read(file);
        }
        try {
            return new ExportRecord(
                    Files.exists(out.resolve(Gradebook.IMPORT)) ? migrate(out, assignment, kind) : List.of());
        } catch (UsageError e) {
            warnings.accept(
                    "the earlier export cannot be read, so all marks in the roster count as yours: " + e.getMessage());
            return new ExportRecord(List.of());
        }
    }

    private static ExportRecord read(Path file) {
        String damaged = " is damaged: restore it, or delete it. The kit then knows only its last export";
        try {
            Content content = JSON.readValue(TextFile.read(file), Content.class);
            if (content == null || content.exports.contains(null)) {
                throw new UsageError(file + damaged);
            }
            return new ExportRecord(content.exports);
        } catch (JsonProcessingException e) {
            throw new UsageError(file + damaged, e);
        }
    }

    /** Recovers the exports from the import file. A mark there that differs from final.csv is the instructor's. */
    private static List<Export> migrate(Path out, String assignment, String kind) {
        Roster roster = Roster.of(Table.read(out.resolve(Gradebook.IMPORT), Roster.LAYOUT, warning -> {}));
        RosterFormat format = roster.format().orElseThrow();
        List<String> header = format.table().header();
        MarkColumn column =
                format.column(format.has(Column.text(assignment)) ? assignment : header.get(header.size() - 1));
        List<List<String>> lines = Table.cellsOf(out.resolve(Gradebook.MARKS), "learner", "final", "passed", "remark");
        List<Export> exports = new ArrayList<>();
        for (int index = 0; index < Math.min(lines.size(), roster.learners().size()); index++) {
            Learner learner = roster.learners().get(index);
            List<String> line = lines.get(index);
            Optional<String> remark = LegacyExportRemark.exported(line.get(3));
            CellNumbers.parse(line.get(1))
                    .filter(points -> remark.isPresent())
                    .map(points -> column.cell(Points.of(points), Boolean.parseBoolean(line.get(2))))
                    .filter(cell -> column.shows(format.rowOf(learner).cell(column.index()), cell))
                    .ifPresent(cell ->
                            exports.add(new Export(column.key(), learner.key(), kind, cell, remark.get(), true)));
        }
        return exports;
    }

    /** The exports to a learner's cell, the oldest first. */
    List<Export> to(MarkColumn column, Learner learner) {
        return byCell.getOrDefault(new Cell(column.key(), learner.key()), List.of());
    }

    /** A copy in which the given exports replace all earlier exports to the same cells. */
    ExportRecord with(List<Export> exports) {
        ExportRecord next = new ExportRecord(all());
        next.byCell.putAll(new ExportRecord(exports).byCell);
        return next;
    }

    private List<Export> all() {
        return byCell.values().stream().flatMap(List::stream).toList();
    }

    /** Replaces the file in one step, so a batch that is killed leaves it whole. */
    public void write(OutputFolder out) {
        if (!byCell.isEmpty()) {
            out.write(FILE, JsonText.of(JSON.valueToTree(new Content(all()))));
        }
    }
}
