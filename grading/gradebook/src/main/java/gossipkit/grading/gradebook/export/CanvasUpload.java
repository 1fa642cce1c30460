package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.Plural;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the marks file for Canvas, and lists the settings to check there, since Canvas's export shows none. */
record CanvasUpload(ImportFile file, List<LearnerResult> results) implements PlatformUpload {

    /** Has only the changed rows. */
    static final String MARKS = "canvas/marks.csv";

    /** Canvas stores every cell, even an empty one, but leaves learners without a row alone. */
    @Override
    public void write(RecordedFolder out) {
        out.write(MARKS, target -> file.writeRowsOnly(target, changed()));
    }

    @Override
    public String steps(Path out) {
        int rows = changed().size();
        if (rows == 0) {
            return "\nNo row of the gradebook changes, so there are no marks to upload.\n";
        }
        List<String> steps = new ArrayList<>();
        steps.add("Check that the assignment is not graded as \"Complete/Incomplete\": any mark above 0 would become"
                + " full points.");
        if (hasTeams()) {
            steps.add("If it is a group assignment, tick " + CanvasNotices.INDIVIDUAL_GRADES + ".");
        }
        steps.add("If the gradebook's \"Late Policies\" deduct points, they lower the kit's marks too.\n"
                + "   To prevent that, set the status of the late submissions to \"None\".");
        steps.add("In the gradebook, choose \"Import\", and upload "
                + out.resolve(MARKS) + " ("
                + Plural.counted(rows, "changed row", "changed rows") + ").\n"
                + "   Before a regrade, export the gradebook again.");
        return "\nIn Canvas:\n" + PlatformUpload.numbered(steps);
    }

    private boolean hasTeams() {
        List<String> names = results.stream()
                .flatMap(result -> result.submissions().stream())
                .map(Submission::name)
                .toList();
        return names.stream().distinct().count() < names.size();
    }
}
