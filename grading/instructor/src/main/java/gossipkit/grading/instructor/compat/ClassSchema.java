package gossipkit.grading.instructor.compat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.classroom.AlikeSources;
import gossipkit.grading.instructor.classroom.ClassFiles;
import gossipkit.grading.instructor.classroom.ClassReport;
import gossipkit.grading.instructor.classroom.Likeness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A version of the class report's files. Both have the keys and columns of the first. Only {@code similar} cannot have
 * both forms at once: pairs in the first, groups in the second.
 */
public enum ClassSchema {
    FIRST,
    SECOND;

    private static final String CLASS = "class.json";
    private static final String SIMILAR = "similar.csv";
    private static final String SUBMISSIONS = "submissions.csv";
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * The schema that was asked for, or else the one that the folder has: the programs that read it expect that.
     *
     * @throws UsageError if there is none with that number
     */
    public static ClassSchema choose(Optional<Integer> asked, Path out, Consumer<String> notices) {
        if (asked.isPresent()) {
            if (asked.get() < 1 || asked.get() > values().length) {
                throw new UsageError("--schema is 1 or 2");
            }
            return values()[asked.get() - 1];
        }
        if (!hasFirst(out.resolve(CLASS))) {
            return SECOND;
        }
        notices.accept(out.resolve(CLASS) + " has schema 1 and keeps it; --schema 2 switches to the current one");
        return FIRST;
    }

    private static boolean hasFirst(Path file) {
        try {
            return Files.isRegularFile(file)
                    && JSON.readTree(file.toFile()).path("schema").asInt() == 1;
        } catch (IOException damaged) {
            // No program can read it, and the batch is about to replace it.
            return false;
        }
    }

    /** The content of each file by its name. */
    public Map<String, String> files(ClassReport report) {
        Map<String, String> files = new TreeMap<>(ClassFiles.of(report));
        ObjectNode json = withFirstKeys(files.get(CLASS));
        String submissions = files.get(SUBMISSIONS);
        if (this == FIRST) {
            SimilarPairs pairs = SimilarPairs.of(report);
            json.put("schema", 1).set("similar", JSON.valueToTree(pairs));
            files.put(SIMILAR, pairs.csv());
            files.put(
                    SUBMISSIONS,
                    submissions.replaceFirst("same checks as,nearly same checks as", "exactly like,nearly like"));
        } else {
            files.put(SIMILAR, append(files.get(SIMILAR), List.of("one", "other"), report.alike(), ClassSchema::names));
            files.put(
                    SUBMISSIONS,
                    append(submissions, List.of("exactly like", "nearly like"), report.rows(), ClassSchema::mutants));
        }
        files.put(CLASS, JsonText.of(json));
        return files;
    }

    private static ObjectNode withFirstKeys(String text) {
        try {
            ObjectNode json = (ObjectNode) JSON.readTree(text);
            for (JsonNode submission : json.get("submissions")) {
                ((ObjectNode) submission).set("exactlyLike", submission.get("sameChecksAs"));
                ((ObjectNode) submission).set("nearlyLike", submission.get("nearlySameChecksAs"));
            }
            return json;
        } catch (JsonProcessingException e) {
            throw new GraderFault(CLASS + " is not JSON", e);
        }
    }

    /** @param rows one for each line of the table; no cell has a line break */
    private static <T> String append(String table, List<String> header, List<T> rows, Function<T, List<String>> cells) {
        Iterator<String> lines = table.lines().iterator();
        StringBuilder wider = new StringBuilder(lines.next() + "," + CsvLine.of(header));
        rows.forEach(row -> wider.append(lines.next()).append(',').append(CsvLine.of(cells.apply(row))));
        return wider.toString();
    }

    private static List<String> names(AlikeSources group) {
        List<String> names = group.submissions();
        List<String> others = names.size() > 1 ? names.subList(1, names.size()) : group.known();
        return List.of(CsvLine.text(names.get(0)), CsvLine.texts(others));
    }

    private static List<String> mutants(ClassReport.Row row) {
        Likeness likeness = row.likeness();
        return List.of(
                String.join("; ", likeness.exact()),
                String.join("; ", likeness.near().stream().map(Object::toString).toList()));
    }
}
