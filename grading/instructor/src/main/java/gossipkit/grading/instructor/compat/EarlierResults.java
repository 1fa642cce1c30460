package gossipkit.grading.instructor.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.MarkFactor;
import gossipkit.grading.gradebook.MarkRecord;
import gossipkit.grading.gradebook.RecordedMark;
import gossipkit.grading.gradebook.ScoreInputs.Input;
import gossipkit.grading.gradebook.table.CellNumbers;
import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Recovers marks and options from a results folder of an earlier release, which wrote no {@link MarkRecord}. */
public final class EarlierResults {

    private static final JsonMapper JSON = new JsonMapper();

    private final Path out;
    private final Lab lab;
    private final List<List<String>> grades;
    private final JsonNode cohort;

    /** The first submission's report. All reports have the same settings. */
    private final JsonNode report;

    /** @throws UsageError if grades.csv is damaged */
    public EarlierResults(Path out, Lab lab) {
        this.out = out;
        this.lab = lab;
        Path table = out.resolve("grades.csv");
        this.grades = Files.exists(table) ? Table.cellsOf(table, "name", "score", "folder") : List.of();
        this.cohort = json("class.json");
        this.report = grades.stream()
                .map(this::reportOf)
                .filter(JsonNode::isObject)
                .findFirst()
                .orElse(cohort);
    }

    /** Whether the folder has marks, and they are not known to be of another lab. */
    public boolean exist() {
        return (!grades.isEmpty() || Files.exists(out.resolve(Gradebook.MARKS)))
                && report.path("exercise").asText(lab.id()).equals(lab.id());
    }

    /** Whether the results are from release 1.2.0 or earlier, which saved no options. */
    public boolean keptNoOptions() {
        return Files.notExists(out.resolve("terms"))
                && report.path("kit").asText("1.2.0").matches("1\\.[012]\\..*");
    }

    public boolean isAnonymous() {
        return cohort.path("anonymous").asBoolean();
    }

    /** The seed of the code's grades, or {@code hidden}. */
    public Optional<String> seed() {
        return Optional.of(cohort)
                .filter(JsonNode::isObject)
                .map(found -> found.path("seed").asText("hidden"));
    }

    /** Whether the reports have a course's name or deadline, or other points or another pass mark than the lab. */
    public boolean seemToUseCourse() {
        boolean otherPoints = report.path("items").findParents("maxPoints").stream()
                .anyMatch(task -> lab.item(task.path("id").asText())
                        .filter(item -> item.points() != task.path("maxPoints").asInt())
                        .isPresent());
        return report.has("course")
                || report.has("deadline")
                || report.path("passMark").asInt(lab.passMark()) != lab.passMark()
                || otherPoints;
    }

    /** @throws UsageError if final.csv is damaged */
    public MarkRecord marks() {
        Map<Input, String> inputs = new EnumMap<>(Input.class);
        seed().filter(seed -> !seed.equals("hidden")).ifPresent(seed -> inputs.put(Input.SEED, seed));
        Optional.ofNullable(report.path("kit").textValue()).ifPresent(kit -> inputs.put(Input.KIT, kit));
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
                        inputs))
                .toList();
        return new MarkRecord(lab.id(), true, marks);
    }

    /** The rows of final.csv. The first release wrote none, and its marks were the scores. */
    private Stream<List<String>> finalMarks() {
        Path table = out.resolve(Gradebook.MARKS);
        if (Files.exists(table)) {
            return Table.cellsOf(table, "learner", "submission", "score", "final", "passed", "remark").stream();
        }
        return grades.stream()
                .map(row -> List.of(
                        row.get(0),
                        row.get(0),
                        row.get(1),
                        row.get(1),
                        reportOf(row).path("passed").asText(),
                        ""));
    }

    /** A spreadsheet may have saved 90.0 as 90. */
    private static String points(String cell) {
        return CellNumbers.parse(cell)
                .map(number -> Points.of(number).toString())
                .orElse("");
    }

    private JsonNode reportOf(List<String> grade) {
        JsonNode ofCode = json("reports/" + grade.get(2) + "/report.json");
        return ofCode.isObject() ? ofCode : json("reports/" + grade.get(2) + "/tests.json");
    }

    private JsonNode json(String file) {
        try {
            return JSON.readTree(out.resolve(file).toFile());
        } catch (IOException | InvalidPathException missingOrDamaged) {
            // Reports only add detail to the tables, and the batch is about to replace them.
            return MissingNode.getInstance();
        }
    }
}
