package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.submission.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The two files to upload to Moodle, and the steps to take there.
 *
 * @param changed the marks whose rows differ from the worksheet
 * @param submissions of the learners who have exactly one, in the order of the worksheet
 */
record MoodleUpload(
        Worksheet worksheet, ImportFile file, Map<Learner, Mark> changed, Map<Learner, Submission> submissions) {

    private static final String FOLDER = "moodle";
    private static final String MARKS = "marks.csv";
    private static final String FEEDBACK = "feedback.zip";

    /** What a learner reads: about the class, or else about the own tests. */
    private static final List<String> REPORTS = List.of("report.html", "tests.txt");

    /** The same reports give the same zip. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2020, 1, 1, 0, 0);

    static MoodleUpload of(Worksheet worksheet, ImportFile file, List<LearnerResult> results, Attribution attribution) {
        Map<Learner, Mark> changed = new LinkedHashMap<>();
        Map<Learner, Submission> submissions = new LinkedHashMap<>();
        for (LearnerResult result : results) {
            Learner learner = result.learner();
            result.mark().filter(mark -> result.changesRow()).ifPresent(mark -> changed.put(learner, mark));
            attribution.onlySubmissionOf(learner).ifPresent(only -> submissions.put(learner, only));
        }
        return new MoodleUpload(worksheet, file, changed, submissions);
    }

    /** Deletes the files of an earlier run: their marks would be outdated. */
    static void delete(Path out) {
        if (Files.isDirectory(out.resolve(FOLDER))) {
            List.of(MARKS, FEEDBACK).forEach(new OutputFolder(out.resolve(FOLDER))::delete);
        }
    }

    /** @param out has the learners' reports already */
    void write(Path out) {
        OutputFolder folder = new OutputFolder(out.resolve(FOLDER));
        folder.write(MARKS, file.rowsOnly(changed));
        Map<String, Path> reports = reports(out);
        if (reports.isEmpty()) {
            folder.delete(FEEDBACK);
        } else {
            folder.write(FEEDBACK, zip -> pack(reports, zip));
        }
    }

    /** By their names in the zip. Moodle reads the number after the first underscore, so names stay out of it. */
    private Map<String, Path> reports(Path out) {
        Map<String, Path> reports = new LinkedHashMap<>();
        submissions.forEach((learner, submission) -> reportOf(submission, out)
                .ifPresent(report -> reports.put(
                        "Participant_" + learner.id() + "_assignsubmission_file/" + report.getFileName(), report)));
        return reports;
    }

    /** Never one of the private reports: they lead to the secret seed. */
    private static Optional<Path> reportOf(Submission submission, Path out) {
        return REPORTS.stream()
                .map(out.resolve("reports").resolve(submission.folder())::resolve)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private static void pack(Map<String, Path> reports, Path target) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(target))) {
            for (Map.Entry<String, Path> report : reports.entrySet()) {
                ZipEntry entry = new ZipEntry(report.getKey());
                entry.setTimeLocal(ENTRY_TIME);
                zip.putNextEntry(entry);
                Files.copy(report.getValue(), zip);
            }
        }
    }

    /** What to do in Moodle, in lines for the screen. Marks come first: the zip makes each row count as modified. */
    String steps(Path out) {
        List<String> steps = new ArrayList<>();
        if (!changed.isEmpty()) {
            steps.add(uploadOfMarks(out));
        }
        int reports = reports(out).size();
        if (reports > 0) {
            steps.add("Choose \"Upload multiple feedback files in a zip\", and upload "
                    + out.resolve(FOLDER).resolve(FEEDBACK) + " ("
                    + MarksSummary.counted(reports, "report", "reports") + ").\n"
                    + "   The assignment needs the feedback type \"Feedback files\" for this.");
        }
        if (submissions.keySet().stream().anyMatch(learner -> !learner.named())) {
            steps.add("Choose \"Reveal student identities\": anonymous marks reach the gradebook only then.");
        }
        if (worksheet.hasWorkflow()) {
            steps.add("Set the marking workflow state to \"Released\": learners see their marks only then.");
        }
        StringBuilder text = new StringBuilder("\n");
        text.append(changed.isEmpty() ? "No row of the worksheet changes, so there are no marks to upload.\n" : "");
        text.append(steps.isEmpty() ? "" : "In Moodle, open the assignment's submissions. Then:\n");
        for (int step = 0; step < steps.size(); step++) {
            text.append(step + 1).append(". ").append(steps.get(step)).append('\n');
        }
        return text.toString();
    }

    /** Moodle cannot read its own dates in most languages and time zones, and then skips each row that has one. */
    private String uploadOfMarks(Path out) {
        return "Choose \"Upload grading worksheet\", and upload "
                + out.resolve(FOLDER).resolve(MARKS) + " ("
                + MarksSummary.counted(changed.size(), "changed row", "changed rows") + ").\n"
                + (changed.keySet().stream().anyMatch(worksheet::wasGraded)
                        ? "   Tick \"Allow updating records that have been modified more recently in Moodle than in"
                                + " the spreadsheet\".\n   Without it, Moodle may skip the rows that were graded before."
                        : "   Before a regrade, download the worksheet again.");
    }
}
