package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.platform.CanvasExport;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.MoodleWorksheet;
import gossipkit.grading.report.marking.Mark;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The upload files and instructions for Canvas or Moodle, where importing the whole roster would do harm. */
interface PlatformUpload {

    /** Empty if the platform takes the whole roster back. */
    static Optional<PlatformUpload> of(ImportFile file, List<LearnerResult> results, List<String> reportNames) {
        if (file.format() instanceof MoodleWorksheet sheet) {
            return Optional.of(new MoodleUpload(sheet, file, results, reportNames));
        }
        return file.format() instanceof CanvasExport ? Optional.of(new CanvasUpload(file, results)) : Optional.empty();
    }

    static String numbered(List<String> steps) {
        return IntStream.range(0, steps.size())
                .mapToObj(step -> (step + 1) + ". " + steps.get(step) + "\n")
                .collect(Collectors.joining());
    }

    List<LearnerResult> results();

    /** @param out the results folder; the learners' reports must be in it already */
    void write(RecordedFolder out);

    /** What to do on the platform, in lines for the screen. */
    String steps(Path out);

    default Map<Learner, Mark> changed() {
        return results().stream()
                .filter(LearnerResult::changesRow)
                .collect(Collectors.toMap(
                        LearnerResult::learner, result -> result.mark().orElseThrow()));
    }
}
