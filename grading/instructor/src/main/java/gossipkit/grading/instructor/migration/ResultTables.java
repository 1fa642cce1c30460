package gossipkit.grading.instructor.migration;

import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.instructor.cohort.ClassReportFiles;
import gossipkit.grading.instructor.exam.TestsClassReport;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.util.List;
import java.util.stream.Stream;

/** The names of the tables and pages on the whole cohort that a run writes into a results folder. */
public final class ResultTables {

    public static final String GRADES = "grades.csv";

    private ResultTables() {}

    public static List<String> of(Work work) {
        return switch (work) {
            case CODE ->
                Stream.concat(Stream.of(MarkExport.MARKS, GRADES), ClassReportFiles.NAMES.stream())
                        .toList();
            case TESTS -> List.of(MarkExport.MARKS, GRADES, TestsClassReport.FOUND, "class.html");
            case HUNT -> List.of(MarkExport.MARKS);
        };
    }
}
