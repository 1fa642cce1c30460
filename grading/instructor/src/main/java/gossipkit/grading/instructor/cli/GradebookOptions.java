package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.classroom.Adjustments;
import gossipkit.grading.instructor.classroom.Gradebook;
import gossipkit.grading.instructor.classroom.ImportFile;
import gossipkit.grading.instructor.classroom.Roster;
import gossipkit.grading.instructor.classroom.table.Table;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options that lead from scores to a platform's gradebook. */
final class GradebookOptions {

    @Option(
            names = "--roster",
            paramLabel = "FILE",
            description =
                    "The class, as CSV or .xlsx: Moodle's grading worksheet, Canvas's gradebook export, or a table"
                            + " with Name, ID or Email. Writes " + Gradebook.IMPORT
                            + ", and for Moodle the two files in moodle/ to upload there.")
    private Path roster;

    @Option(
            names = "--column",
            paramLabel = "NAME",
            description = "The roster's column for the marks. For Canvas, some whole words of its name are enough.")
    private String column;

    @Option(names = "--overwrite", description = "Replace marks that this column of the roster already has.")
    private boolean overwrite;

    @Option(
            names = "--groups",
            paramLabel = "FILE",
            description = "The teams, if the roster has no column Group: a table with name, group.")
    private Path groups;

    @Option(names = "--late", paramLabel = "FILE", description = "Late submissions: a table with name, days.")
    private Path late;

    @Option(
            names = "--late-from-roster",
            description = "Take the late days from Moodle's worksheet. A day that has begun counts as a whole one."
                    + " A line of --late counts instead.")
    private boolean lateFromRoster;

    @Option(
            names = "--late-cost",
            paramLabel = "POINTS",
            defaultValue = "10",
            description = "Points that each late day costs (default 10).")
    private double lateCost;

    @Option(
            names = "--adjust",
            paramLabel = "FILE",
            description = "Points to add or take off: a table with name, points, reason. Learners see the reason.")
    private Path adjust;

    /**
     * The submissions of a folder, and a gradebook for them.
     *
     * @param gradebook has the adjustments, and no marks yet
     */
    record Opened(Submissions submissions, Gradebook gradebook) {}

    /**
     * @param assignment the column for the marks, unless the user names another one
     * @param out where the results go
     * @param warnings is told what is doubtful about a file
     * @throws UsageError if the folder or one of the files is wrong
     */
    Opened open(Lab lab, String assignment, Path folder, Path out, Consumer<String> warnings) {
        if (!(lateCost >= 0 && lateCost <= 100)) {
            throw new UsageError("--late-cost must be from 0 to 100: " + lateCost);
        }
        if (groups != null && roster == null) {
            throw new UsageError("--groups needs --roster: the marks of a team go to its members there");
        }
        Optional<Table> table = Optional.ofNullable(roster).map(file -> Table.read(file, Roster.LAYOUT, warnings));
        Optional<Roster> learners = table.map(Roster::of);
        if (groups != null) {
            learners.orElseThrow().addTeams(Table.read(groups, Roster.TEAMS, warnings));
        }
        Optional<ImportFile> importFile =
                table.map(rows -> new ImportFile(rows, column == null ? assignment : column, overwrite));
        Submissions submissions = Submissions.in(folder, out, learners);
        Gradebook gradebook = new Gradebook(
                learners.orElseGet(() -> Roster.of(submissions.all())), importFile, submissions.all(), lab.passMark());
        learners.ifPresent(known -> known.requireSameAssignment(roster.toString(), submissions.all()));
        gradebook.addOnlineTexts(submissions.leftOut());
        if (late != null) {
            gradebook
                    .adjustments()
                    .addLateDays(Table.read(late, Adjustments.LATE, warnings), BigDecimal.valueOf(lateCost));
        }
        if (lateFromRoster) {
            gradebook.addLateDaysOfRoster(BigDecimal.valueOf(lateCost));
        }
        if (adjust != null) {
            gradebook.adjustments().addPoints(Table.read(adjust, Adjustments.CHANGES, warnings));
        }
        return new Opened(submissions, gradebook);
    }

    /** @throws UsageError if there is none */
    void requireRoster() {
        if (roster == null) {
            throw new UsageError("name the learners with --roster FILE: a first line \"Name\", and a line for each");
        }
    }

    /** @throws UsageError if the roster is wrong */
    Roster roster(Consumer<String> warnings) {
        return Roster.of(Table.read(roster, Roster.LAYOUT, warnings));
    }
}
