package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The baselines of a course's labs. Each report writes this file, and the instructor commits a copy in the course. */
record BaselineFile(SortedMap<String, Baseline> labs) {

    /** The course's file, if it has one. */
    static Optional<BaselineFile> ofCourse() {
        return ActiveCourse.folder()
                .map(course -> course.root().resolve(CourseFolder.BASELINE))
                .filter(Files::exists)
                .map(BaselineFile::read);
    }

    static BaselineFile read(Path file) {
        UsageError damaged = new UsageError(file + " is not a baseline that the kit has written, or has a merge"
                + " conflict. Restore it, or move it away and copy the one of a new report");
        try {
            JsonNode json = Json.MAPPER.readTree(TextFile.read(file));
            // A missing number would be read as 0.
            return Optional.ofNullable(WireText.read(json, BaselineFile.class))
                    .filter(found -> Json.MAPPER.valueToTree(found).equals(json))
                    .filter(found ->
                            found.labs != null && found.labs.values().stream().allMatch(BaselineFile::isWhole))
                    .orElseThrow(() -> damaged);
        } catch (JacksonException e) {
            throw new UsageError(damaged.getMessage(), e);
        }
    }

    private static boolean isWhole(Baseline lab) {
        return lab != null
                && lab.scores() != null
                && lab.survivors() != null
                && !lab.survivors().containsValue(null)
                && lab.scores().values().stream()
                        .allMatch(score ->
                                score != null && score.of() > 0 && score.killed() >= 0 && score.killed() <= score.of());
    }

    /** With a line for each number and each survivor, so that a pull request shows what is accepted. */
    String text() {
        return JsonText.of(Json.MAPPER.valueToTree(this));
    }
}
