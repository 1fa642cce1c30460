package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** {@code grades.csv}: a head, and a line for each submission, sorted by name. */
final class GradesCsv {

    private static final int REASON_CHARS_MAX = 300;

    private final Map<String, String> lines = new ConcurrentSkipListMap<>();

    /** Adds a submission's line, from any thread. */
    void add(String name, String folder, GradeReport report) {
        List<String> cells = new ArrayList<>(List.of(CsvLine.text(name), points(report, report.score())));
        report.items().forEach(item -> cells.add(points(report, item.points())));
        cells.add(points(report, report.bonus()));
        cells.addAll(List.of(report.verdict().name(), folder, Boolean.toString(report.passed())));
        String reason = Result.reason(report).orElse("").replaceAll("\\s+", " ");
        cells.add(CsvLine.text(Harmless.line(reason, REASON_CHARS_MAX)));
        lines.put(name, CsvLine.of(cells));
    }

    String text(Lab lab) {
        List<String> head = new ArrayList<>(List.of("name", "score"));
        lab.exercise().items().forEach(item -> head.add(item.id()));
        head.addAll(List.of("bonus", "verdict", "folder", "passed", "reason"));
        return CsvLine.of(head) + String.join("", lines.values());
    }

    /** No points at all where there is no grade: an empty cell is not a zero. */
    private static String points(GradeReport report, Points points) {
        return report.verdict().hasScore() ? points.toString() : "";
    }
}
