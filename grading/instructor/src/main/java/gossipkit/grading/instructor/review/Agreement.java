package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.instructor.review.ReportReader.Told;
import gossipkit.grading.report.platform.ReportFiles;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Whether the files that tell of one grade say the same numbers, each read as its user would. */
final class Agreement {

    private static final String CONTRACT = "report.json";

    private static final List<String> WITH_MARK = List.of("gradescope.json", "classroom.json");

    private Agreement() {}

    /** What does not agree; empty if all does. */
    static List<String> disagreements(GradeReport report) {
        return disagreements(ReportFiles.of(report, report.subject(), 1));
    }

    static List<String> disagreements(Map<String, String> files) {
        Told contract = ReportReader.read(CONTRACT, files.get(CONTRACT));
        BigDecimal mark = ReportReader.markIn(files.get("report.txt")).orElse(contract.score());
        List<String> found = new ArrayList<>();
        files.forEach((name, content) -> {
            BigDecimal total = WITH_MARK.contains(name) ? mark : contract.score();
            differences(ReportReader.read(name, content), contract, total)
                    .forEach(difference -> found.add(name + ": " + difference));
        });
        return found;
    }

    /** Where one file differs from the other, or from the total that it must have. */
    private static List<String> differences(Told one, Told other, BigDecimal total) {
        List<String> found = new ArrayList<>();
        addIfDifferent(found, "score", one.score(), total);
        addIfDifferent(found, "maximum", one.maxScore(), other.maxScore());
        if (!one.items().isEmpty()) {
            BigDecimal sum = one.items().values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
            addIfDifferent(found, "sum", sum, other.score());
        }
        TreeSet<String> ids = new TreeSet<>(one.items().keySet());
        ids.addAll(other.items().keySet());
        ids.forEach(id ->
                addIfDifferent(found, id, one.items().get(id), other.items().get(id)));
        return found;
    }

    private static void addIfDifferent(List<String> found, String what, BigDecimal one, BigDecimal other) {
        // Not equals: to that, 10 is not 10.0.
        if (one == null || other == null || one.compareTo(other) != 0) {
            found.add(what + " " + one + ", not " + other);
        }
    }

    /** What would be said of a subject without points if it had no grade, for each verdict that there can be. */
    static Stream<GradeReport> ungraded(GradeReport report) {
        return Arrays.stream(Verdict.values())
                .filter(verdict -> verdict != Verdict.GRADED)
                .map(verdict -> new GradeReport(report.header(), verdict, Optional.of("a reason"), report.items(), ""));
    }
}
