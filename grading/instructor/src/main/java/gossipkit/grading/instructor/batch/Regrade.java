package gossipkit.grading.instructor.batch;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.instructor.classroom.Gradebook;
import gossipkit.grading.instructor.classroom.table.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Whose grade differs between two batches, and by which checks. */
public final class Regrade {

    private Regrade() {}

    /**
     * What a batch says of one submission.
     *
     * @param result its score or verdict, and its final mark where that differs
     * @param passed whether each check passed, by its id; nothing where none has run
     * @param items the points of each, by its id
     */
    private record Graded(String result, Map<String, Boolean> passed, Map<String, String> items) {
        static final Graded ABSENT = new Graded("no submission", Map.of(), Map.of());
    }

    /**
     * A paragraph for each submission with another result, by name.
     *
     * @throws UsageError if one of the folders does not hold the results of a batch
     */
    public static List<String> changes(Path older, Path newer) {
        Map<String, Graded> before = read(older);
        Map<String, Graded> after = read(newer);
        return keys(before, after)
                .flatMap(name ->
                        change(name, before.getOrDefault(name, Graded.ABSENT), after.getOrDefault(name, Graded.ABSENT))
                                .stream())
                .toList();
    }

    private static Optional<String> change(String name, Graded before, Graded after) {
        List<String> causes = before.passed.isEmpty() || after.passed.isEmpty() ? List.of() : causes(before, after);
        return causes.isEmpty() && before.result.equals(after.result)
                ? Optional.empty()
                : Optional.of(name + ": " + before.result + " -> " + after.result + "\n"
                        + String.join("\n", causes).indent(2));
    }

    private static List<String> causes(Graded before, Graded after) {
        Stream<String> items = keys(before.items, after.items)
                .filter(item -> !Objects.equals(before.items.get(item), after.items.get(item)))
                .map(item -> "points      " + item + " " + before.items.getOrDefault(item, "none") + " -> "
                        + after.items.getOrDefault(item, "none"));
        Stream<String> checks = keys(before.passed, after.passed)
                .filter(check ->
                        !before.passed.getOrDefault(check, true).equals(after.passed.getOrDefault(check, true)))
                .map(check -> now(after.passed.get(check))
                        + check
                        + (before.passed.containsKey(check) ? "" : " (a new check)"));
        return Stream.concat(items, checks).toList();
    }

    private static String now(Boolean passed) {
        return passed == null ? "is gone     " : passed ? "now passes  " : "now fails   ";
    }

    private static Stream<String> keys(Map<String, ?> some, Map<String, ?> others) {
        return Stream.concat(some.keySet().stream(), others.keySet().stream())
                .distinct()
                .sorted();
    }

    private static Map<String, Graded> read(Path results) {
        if (!Files.isRegularFile(results.resolve("grades.csv"))) {
            throw new UsageError("there is no grades.csv in " + results + ": name a folder that kit batch has written");
        }
        Map<String, String> adjusted = adjusted(results.resolve(Gradebook.MARKS));
        Map<String, Graded> all = new TreeMap<>();
        for (List<String> row : Table.cellsOf(results.resolve("grades.csv"), "name", "folder")) {
            all.put(row.get(0), graded(report(results, row.get(1)), adjusted.getOrDefault(row.get(0), "")));
        }
        return all;
    }

    private static JsonNode report(Path results, String folder) {
        Path file = results.resolve("reports").resolve(folder).resolve("report.json");
        try {
            return new JsonMapper().readTree(TextFile.read(file));
        } catch (JsonProcessingException e) {
            throw new UsageError(file + " is damaged: run that batch again");
        }
    }

    /** A line with the course that each batch names; empty if neither names one. */
    public static Optional<String> courses(Path older, Path newer) {
        Optional<String> before = course(older);
        Optional<String> after = course(newer);
        return before.equals(after)
                ? before.map(name -> "course: " + name)
                : Optional.of("course: " + before.orElse("none named") + " -> " + after.orElse("none named"));
    }

    private static Optional<String> course(Path results) {
        return Table.cellsOf(results.resolve("grades.csv"), "name", "folder").stream()
                .findFirst()
                .map(row -> report(results, row.get(1)).path("course").textValue());
    }

    /** The final marks that are not the scores, in words, by submission. Earlier kits wrote no such file. */
    private static Map<String, String> adjusted(Path marks) {
        Map<String, String> adjusted = new TreeMap<>();
        if (Files.exists(marks)) {
            // The members of a team may have different marks for one submission.
            Table.cellsOf(marks, "submission", "score", "final").stream()
                    .filter(row -> !row.get(1).equals(row.get(2)))
                    .distinct()
                    .forEach(row -> adjusted.merge(row.get(0), ", final mark " + row.get(2), String::concat));
        }
        return adjusted;
    }

    private static Graded graded(JsonNode report, String adjusted) {
        String verdict = report.path("verdict").asText();
        if (!verdict.equals(Verdict.GRADED.name())) {
            return new Graded(verdict + adjusted, Map.of(), Map.of());
        }
        Map<String, Boolean> passed = new TreeMap<>();
        Map<String, String> items = new TreeMap<>();
        report.findParents("outcome")
                .forEach(check -> passed.put(
                        check.path("id").asText(),
                        check.path("outcome").asText().equals(Outcome.PASSED.name())));
        report.findParents("points")
                .forEach(item ->
                        items.put(item.path("id").asText(), item.path("points").asText()));
        return new Graded(
                report.path("score") + (report.path("passed").asBoolean() ? " passed" : " not passed") + adjusted,
                passed,
                items);
    }
}
