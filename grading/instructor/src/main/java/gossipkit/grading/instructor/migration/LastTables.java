package gossipkit.grading.instructor.migration;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.export.MarkFactor;
import gossipkit.grading.gradebook.export.MarkRecord;
import gossipkit.grading.gradebook.export.RecordedMark;
import gossipkit.grading.gradebook.table.CellNumbers;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.batch.OptionsFolder;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** What the tables and reports in a results folder say about the last run. Every release has written them. */
final class LastTables {

    private final Path out;
    private final Path gradesFile;
    private final Path marksFile;
    private final JsonNode cohort;

    /** The first submission's report. All reports have the same settings. */
    private final JsonNode report;

    private final String lab;

    /** @param likelyLab counts if nothing in the folder names the lab */
    LastTables(Path out, String likelyLab) {
        this.out = out;
        this.gradesFile = out.resolve(ResultTables.GRADES);
        this.marksFile = out.resolve(MarkExport.MARKS);
        this.cohort = json("class.json");
        this.report = firstReport().orElse(cohort);
        // An interrupted run for another lab may have replaced reports, but no marks. The name may become a folder's.
        this.lab = Stream.of(
                        cohort.path("exercise").asString(""),
                        json(MarkRecord.FILE).path("lab").asString(""),
                        report.path("exercise").asString(""),
                        OptionsFolder.in(out).text(OptionsFolder.LAB).orElse(""))
                .filter(id -> id.matches("[\\w-]+"))
                .findFirst()
                .orElse(likelyLab);
    }

    boolean nameRelease() {
        return report.hasNonNull("kit");
    }

    /** Whether their release saved neither options nor exports. */
    boolean predateOptions() {
        return report.path("kit").asString("").matches("1\\.[0-2]\\..*");
    }

    /** Whether their release saved no marks.json. */
    boolean predateMarks() {
        return report.path("kit").asString("").matches("1\\.[0-3]\\..*");
    }

    /** Whether their release saved no checksums at all. */
    boolean predateChecksums() {
        return report.path("kit").asString("").startsWith("1.");
    }

    /** Whether a run has left marks. Without final.csv, a later release was interrupted before it had any. */
    boolean exist() {
        return Files.exists(marksFile) || Files.exists(gradesFile) && predateOptions();
    }

    String lab() {
        return lab;
    }

    boolean isAnonymous() {
        return cohort.path("anonymous").asBoolean(false);
    }

    /** The seed of the code's grades, or {@code hidden}. */
    Optional<String> seed() {
        return Optional.of(cohort)
                .filter(JsonNode::isObject)
                .map(found -> found.path("seed").asString("hidden"));
    }

    /** Whether the reports have a course's name or deadline, or other points or another pass mark than that lab. */
    boolean seemToUseCourse(Lab plain) {
        boolean otherPoints = report.path("items").findParents("maxPoints").stream()
                .anyMatch(task -> plain.parts().stream()
                        .flatMap(part -> Stream.ofNullable(
                                part.statedPoints().get(task.path("id").asString(""))))
                        .anyMatch(points ->
                                points.compareTo(task.path("maxPoints").decimalValue(BigDecimal.ZERO)) != 0));
        return report.has("course")
                || report.has("deadline")
                || report.path("passMark").asInt(plain.passMark()) != plain.passMark()
                || otherPoints;
    }

    /** @throws UsageError if the table with the marks is damaged */
    MarkRecord marks() {
        // The columns of a row: learner, submission, score, final, passed, remark.
        List<RecordedMark> marks = finalMarks()
                .filter(row -> !row.get(0).isEmpty())
                .map(row -> new RecordedMark(
                        "",
                        row.get(0),
                        row.get(1),
                        points(row.get(3)),
                        Boolean.parseBoolean(row.get(4)),
                        row.get(5),
                        Map.of(MarkFactor.SCORE, points(row.get(2))),
                        Map.of()))
                .toList();
        return new MarkRecord(lab, true, marks);
    }

    /** The rows of final.csv. The first release wrote none, and its marks were the scores. */
    private Stream<List<String>> finalMarks() {
        if (Files.exists(marksFile)) {
            return Table.cellsOf(marksFile, "learner", "submission", "score", "final", "passed", "remark").stream();
        }
        return grades().map(row -> List.of(
                row.get(0),
                row.get(0),
                row.get(1),
                row.get(1),
                reportOf(row).path("passed").asString(""),
                ""));
    }

    /** A spreadsheet may have saved 90.0 as 90. */
    private static String points(String cell) {
        return CellNumbers.parse(cell)
                .map(number -> Points.of(number).toString())
                .orElse("");
    }

    private Stream<List<String>> grades() {
        return Files.exists(gradesFile)
                ? Table.cellsOf(gradesFile, "name", "score", "folder").stream()
                : Stream.empty();
    }

    private Optional<JsonNode> firstReport() {
        try {
            return grades().map(this::reportOf).filter(JsonNode::isObject).findFirst();
        } catch (UsageError damagedGrades) {
            // The cohort report has the same settings.
            return Optional.empty();
        }
    }

    private JsonNode reportOf(List<String> grade) {
        JsonNode ofCode = json("reports/" + grade.get(2) + "/report.json");
        return ofCode.isObject() ? ofCode : json("reports/" + grade.get(2) + "/tests.json");
    }

    private JsonNode json(String file) {
        try {
            return Json.MAPPER.readTree(TextFile.contentOf(out.resolve(file)));
        } catch (IOException | JacksonException | InvalidPathException missingOrDamaged) {
            // Reports only add detail to the tables, and the batch is about to replace them.
            return MissingNode.getInstance();
        }
    }
}
