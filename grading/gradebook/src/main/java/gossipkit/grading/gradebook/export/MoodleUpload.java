package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.Plural;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.MoodleWorksheet;
import gossipkit.grading.gradebook.platform.PersonColumns;
import gossipkit.grading.report.marking.Mark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the two files to upload to Moodle (the marks, and a zip of reports), and lists the steps to take there. */
record MoodleUpload(MoodleWorksheet worksheet, ImportFile file, List<LearnerResult> results, List<String> reportNames)
        implements PlatformUpload {

    /** Has only the changed rows. */
    static final String MARKS = "moodle/marks.csv";

    static final String FEEDBACK = "moodle/feedback.zip";

    /** A fixed time, so that the same reports give the same zip. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2020, 1, 1, 0, 0);

    @Override
    public void write(RecordedFolder out) {
        out.write(MARKS, target -> file.writeRowsOnly(target, changed()));
        Map<String, Path> reports = reports(out.path(), _ -> {});
        if (!reports.isEmpty()) {
            out.write(FEEDBACK, zip -> pack(reports, zip));
        }
    }

    /**
     * The reports by their names in the zip. Private reports are left out, because they reveal the hidden seed.
     *
     * @param leftOut receives a line for each submission that gets no report, with the reason
     */
    private Map<String, Path> reports(Path out, Consumer<String> leftOut) {
        Map<Submission, List<LearnerResult>> bySubmission = results.stream()
                .filter(result -> result.submissions().size() == 1)
                .collect(Collectors.groupingBy(
                        result -> result.submissions().get(0), LinkedHashMap::new, Collectors.toList()));
        Map<String, Path> reports = new LinkedHashMap<>();
        bySubmission.forEach((submission, authors) -> {
            List<Path> files = reportNames.stream()
                    .map(out.resolve("reports").resolve(submission.folder())::resolve)
                    .filter(Files::isRegularFile)
                    .toList();
            Optional<String> obstacle = whyNoReport(submission, authors);
            if (obstacle.isEmpty()) {
                // Moodle reads the number after the first underscore, so names stay out of the zip.
                for (String number : participantNumbersOf(submission, authors)) {
                    files.forEach(report -> reports.put(
                            "Participant_" + number + "_assignsubmission_file/" + report.getFileName(), report));
                }
            } else if (!files.isEmpty()) {
                leftOut.accept("No report for " + Harmless.name(submission.name()) + ": " + obstacle.get() + ".\n");
            }
        });
        return reports;
    }

    private Optional<String> whyNoReport(Submission submission, List<LearnerResult> authors) {
        if (authors.stream().anyMatch(LearnerResult::keepsOtherMark)) {
            return Optional.of((authors.size() > 1 ? "all members would get it, and the mark of one" : "the mark")
                    + " in Moodle is kept. An earlier report stays there");
        }
        if (worksheet.isInDefaultGroup(authors.get(0).learner())) {
            return Optional.of("its author is in no group, and Moodle would take any number for a group's");
        }
        return worksheet.has(PersonColumns.GROUP) && submission.learnerId().isEmpty()
                ? Optional.of("Moodle needs the number of its group, which is only in the name from the download")
                : Optional.empty();
    }

    /** In a team assignment, the download has the group's number, and Moodle gives its files to all members. */
    private static List<String> participantNumbersOf(Submission submission, List<LearnerResult> authors) {
        return submission
                .learnerId()
                .map(List::of)
                .orElseGet(() ->
                        authors.stream().map(author -> author.learner().id()).toList());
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

    /** The marks must be uploaded first, because uploading the zip makes each row count as modified. */
    @Override
    public String steps(Path out) {
        StringBuilder text = new StringBuilder("\n");
        Map<Learner, Mark> changed = changed();
        List<String> steps = new ArrayList<>();
        if (!changed.isEmpty()) {
            steps.add(stepToUploadMarks(changed, out));
        }
        int reports = reports(out, text::append).size();
        if (reports > 0) {
            steps.add("Choose \"Upload multiple feedback files in a zip\", and upload "
                    + out.resolve(FEEDBACK) + " ("
                    + Plural.counted(reports, "report", "reports") + ").\n"
                    + "   The assignment needs the feedback type \"Feedback files\" for this.");
        }
        if (results.stream().anyMatch(result -> !result.learner().named())) {
            steps.add("Choose \"Reveal student identities\": anonymous marks reach the gradebook only then.");
        }
        if (worksheet.hasWorkflow()) {
            steps.add("Set the marking workflow state to \"Released\": learners see their marks only then.");
        }
        if (results.stream().map(LearnerResult::learner).anyMatch(worksheet::isInDefaultGroup)) {
            text.append("Moodle takes no report from a zip for the \"Default group\": attach any for it by hand.\n");
        }
        if (changed.keySet().stream()
                .anyMatch(learner -> worksheet.statusOf(learner).lateness().isPresent())) {
            text.append(
                    "Moodle 5 can take off late points too, and the worksheet does not show that. If the kit does it,\n"
                            + "set \"Grade penalties\" to No in the assignment's settings.\n");
        }
        text.append(changed.isEmpty() ? "No row of the worksheet changes, so there are no marks to upload.\n" : "");
        text.append(steps.isEmpty() ? "" : "In Moodle, open the assignment's submissions. Then:\n");
        return text + PlatformUpload.numbered(steps);
    }

    /** A regrade needs the tick, since Moodle misreads its own dates in most languages and time zones. */
    private String stepToUploadMarks(Map<Learner, Mark> changed, Path out) {
        return "Choose \"Upload grading worksheet\", and upload "
                + out.resolve(MARKS) + " ("
                + Plural.counted(changed.size(), "changed row", "changed rows") + ").\n"
                + (changed.keySet().stream().anyMatch(worksheet::wasGraded)
                        ? "   Tick \"Allow updating records that have been modified more recently in Moodle than in"
                                + " the spreadsheet\".\n   Without it, Moodle may skip the rows that were graded before."
                        : "   Before a regrade, download the worksheet again.");
    }
}
