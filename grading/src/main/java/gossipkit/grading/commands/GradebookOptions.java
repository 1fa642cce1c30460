package gossipkit.grading.commands;

import gossipkit.grading.UsageError;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.ImportFile;
import gossipkit.grading.gradebook.Roster;
import gossipkit.grading.gradebook.Sheet;
import gossipkit.grading.lab.Lab;
import gossipkit.grading.subject.Submission;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that lead from scores to a platform's gradebook. */
final class GradebookOptions {

    @Option(
            names = "--roster",
            paramLabel = "FILE",
            description = "The class, as CSV: Moodle's grading worksheet, Canvas's gradebook export, or a table with"
                    + " Name, ID or Email. Writes " + Gradebook.IMPORT + ", to be imported there.")
    private Path roster;

    @Option(
            names = "--column",
            paramLabel = "NAME",
            description = "The roster's column for the marks. For Canvas, a part of its name is enough.")
    private String column;

    @Option(names = "--late", paramLabel = "FILE", description = "Late submissions, as CSV: name, days.")
    private Path late;

    @Option(
            names = "--late-cost",
            paramLabel = "POINTS",
            defaultValue = "10",
            description = "Points that each late day costs (default 10).")
    private double lateCost;

    @Option(
            names = "--adjust",
            paramLabel = "FILE",
            description = "Points to add or take off, as CSV: name, points, reason. Learners see the reason.")
    private Path adjust;

    /**
     * @param assignment the column for the marks, unless the user names another one
     *
     * @throws UsageError if one of the files is wrong
     */
    Gradebook open(Lab lab, String assignment, List<Submission> submissions) {
        if (!(lateCost >= 0 && lateCost <= 100)) {
            throw new UsageError("--late-cost must be from 0 to 100: " + lateCost);
        }
        Optional<Sheet> sheet = Optional.ofNullable(roster).map(Sheet::read);
        Gradebook gradebook = new Gradebook(
                sheet.map(Roster::of).orElseGet(() -> Roster.of(submissions)),
                sheet.map(rows -> new ImportFile(rows, column == null ? assignment : column)),
                submissions,
                lab.passMark());
        if (late != null) {
            gradebook.subtract(Sheet.read(late), BigDecimal.valueOf(lateCost));
        }
        if (adjust != null) {
            gradebook.adjust(Sheet.read(adjust));
        }
        return gradebook;
    }

    /** @throws UsageError if there is none, or it is wrong */
    Roster requireRoster() {
        if (roster == null) {
            throw new UsageError("name the learners with --roster FILE: a first line \"Name\", and a line for each");
        }
        return Roster.of(Sheet.read(roster));
    }
}
