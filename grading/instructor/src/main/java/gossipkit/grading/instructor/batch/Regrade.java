package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.table.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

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
        ResultsFormat.requireKnown(results);
        if (!Files.isRegularFile(results.resolve("grades.csv"))) {
            throw new UsageError("there is no grades.csv in " + results + ": name a folder that kit batch has written");
        }
        Map<String, List<FinalMark>> marks = marks(results.resolve(MarkExport.MARKS));
        Map<String, Graded> all = new TreeMap<>();
        for (List<String> row : Table.cellsOf(results.resolve("grades.csv"), "name", "folder")) {
            all.put(row.get(0), graded(report(results, row.get(1)), marks.getOrDefault(row.get(0), List.of())));
        }
        marks.forEach((name, own) ->
                all.putIfAbsent(name, new Graded(Graded.ABSENT.result + inWords(own, ""), Map.of(), Map.of())));
        return all;
    }

    private static JsonNode report(Path results, String folder) {
        Path reports = results.resolve("reports").resolve(folder);
        boolean onlyTests =
                Files.exists(reports.resolve("tests.json")) && Files.notExists(reports.resolve("report.json"));
        Path file = reports.resolve(onlyTests ? "tests.json" : "report.json");
        try {
            return Json.MAPPER.readTree(TextFile.read(file));
        } catch (JacksonException e) {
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
                .map(row -> report(results, row.get(1)).path("course").stringValue(null));
    }

    /** @param result points and verdict; empty if the learner has no mark */
    private record FinalMark(String learner, String result) {}

    /** The final marks by submission, or by learner where there is none. An interrupted batch may have no such file. */
    private static Map<String, List<FinalMark>> marks(Path file) {
        Map<String, List<FinalMark>> marks = new TreeMap<>();
        if (Files.exists(file)) {
            for (List<String> row : Table.cellsOf(file, "learner", "submission", "final", "passed")) {
                String result = row.get(2).isEmpty() ? "" : row.get(2) + verdict(Boolean.parseBoolean(row.get(3)));
                marks.computeIfAbsent(row.get(row.get(1).isEmpty() ? 0 : 1), first -> new ArrayList<>())
                        .add(new FinalMark(row.get(0), result));
            }
        }
        return marks;
    }

    /** Nothing if all marks are the expected one. Names the members of a team if their marks differ. */
    private static String inWords(List<FinalMark> marks, String expected) {
        if (marks.stream().map(FinalMark::result).allMatch(expected::equals)) {
            return "";
        }
        boolean differ = marks.stream().map(FinalMark::result).distinct().count() > 1;
        return marks.stream()
                .map(mark -> (mark.result.isEmpty() ? ", no mark" : ", final mark " + mark.result)
                        + (differ ? " for " + mark.learner : ""))
                .distinct()
                .sorted()
                .collect(Collectors.joining());
    }

    private static String verdict(boolean passed) {
        return passed ? " passed" : " not passed";
    }

    private static Graded graded(JsonNode report, List<FinalMark> marks) {
        String verdict = report.path("verdict").asString("");
        if (!verdict.equals(Verdict.GRADED.name())) {
            List<FinalMark> given =
                    marks.stream().filter(mark -> !mark.result.isEmpty()).toList();
            return new Graded(verdict + inWords(given, Points.ZERO + verdict(false)), Map.of(), Map.of());
        }
        if (report.has("killed")) {
            String result = "score " + report.path("score") + ", mutants killed: " + report.path("killed");
            return new Graded(result + inWords(marks, ""), Map.of(), Map.of());
        }
        Map<String, Boolean> passed = new TreeMap<>();
        Map<String, String> items = new TreeMap<>();
        report.findParents("outcome")
                .forEach(check -> passed.put(
                        check.path("id").asString(""),
                        check.path("outcome").asString("").equals(Outcome.PASSED.name())));
        report.findParents("points")
                .forEach(item -> items.put(
                        item.path("id").asString(""), item.path("points").asString("")));
        String ofChecks = report.path("score") + verdict(report.path("passed").asBoolean(false));
        String finalMarks = inWords(marks, ofChecks);
        return new Graded(
                finalMarks.isEmpty() ? ofChecks : "score " + report.path("score") + finalMarks, passed, items);
    }
}
