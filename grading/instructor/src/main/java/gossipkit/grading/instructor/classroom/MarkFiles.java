package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.submission.Submission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes the final marks: {@link Gradebook#MARKS}, the record of exports, and the files for the platform.
 *
 * @param strangers the submissions whose authors are not clear
 * @param reports the names of the files that a learner gets
 */
record MarkFiles(
        Optional<ImportFile> importFile,
        List<LearnerResult> results,
        List<Gradebook.Problem> strangers,
        List<String> reports) {

    void write(OutputFolder out) {
        StringBuilder table =
                new StringBuilder(CsvLine.of("learner", "submission", "score", "final", "passed", "remark"));
        Map<Learner, Mark> written = new LinkedHashMap<>();
        for (LearnerResult result : results) {
            result.writtenMark().ifPresent(mark -> written.put(result.learner(), mark));
            String own = result.submissions().stream().map(Submission::name).collect(Collectors.joining("; "));
            table.append(line(result.learner().name(), own, result.mark(), result.remark()));
        }
        strangers.forEach(one -> table.append(line("", one.name(), Optional.empty(), one.reason())));
        // In this order, a batch that is killed leaves no file to upload that is outdated or not in the record.
        out.delete(Gradebook.IMPORT);
        Platform.deleteUploads(out.path());
        importFile.ifPresent(file -> file.recordWith(written).write(out));
        out.write(Gradebook.MARKS, table.toString());
        importFile.ifPresent(file -> out.write(Gradebook.IMPORT, file.text(written)));
        upload().ifPresent(upload -> upload.write(out.path()));
    }

    Optional<RosterFormat.Upload> upload() {
        return importFile.flatMap(file -> file.format().upload(file, results, reports));
    }

    private static String line(String learner, String submission, Optional<Mark> mark, String remark) {
        return CsvLine.of(
                CsvLine.text(learner),
                CsvLine.text(submission),
                mark.<Object>map(Mark::score).orElse(""),
                mark.<Object>map(Mark::points).orElse(""),
                mark.<Object>map(Mark::passed).orElse(""),
                CsvLine.text(remark));
    }
}
