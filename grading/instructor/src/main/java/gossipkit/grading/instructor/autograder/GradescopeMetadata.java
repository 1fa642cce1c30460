package gossipkit.grading.instructor.autograder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.instructor.classroom.HandIns;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Gradescope's {@code submission_metadata.json}. */
record GradescopeMetadata(JsonNode root) {

    /** A trial outside Gradescope has no such file. Only a course with a late policy needs it. */
    static GradescopeMetadata read(Path file) {
        try {
            return new GradescopeMetadata(
                    new ObjectMapper().readTree(Files.exists(file) ? Files.readString(file) : "{}"));
        } catch (IOException e) {
            throw new GraderFault(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** A mark in the points of the assignment. */
    double scale(Points mark) {
        String total = root.at("/assignment/total_points").asText("100");
        if (!total.matches("\\d+(\\.\\d+)?")) {
            throw new GraderFault("total_points in submission_metadata.json is no number: " + total);
        }
        return new BigDecimal(total)
                .multiply(BigDecimal.valueOf(mark.tenths(), 3))
                .doubleValue();
    }

    /**
     * As in a batch, the latest due date counts: the course's, or the platform's for any author. Gradescope does not
     * tell the course's time zone, so a deadline without one is left out.
     */
    long lateDays(CourseTerms course) {
        if (course.late().isEmpty()) {
            return 0;
        }
        Deadline deadline = course.due().orElseThrow();
        ZoneId zone = deadline.zoneId().orElse(ZoneOffset.UTC);
        List<LocalDateTime> dueTimes = new ArrayList<>();
        deadline.zoneId().ifPresent(any -> dueTimes.add(deadline.lastMinute()));
        Optional<LocalDateTime> general = time(root.at("/assignment/due_date"), zone);
        for (JsonNode user : root.path("users")) {
            time(user.at("/assignment/due_date"), zone).or(() -> general).ifPresent(dueTimes::add);
        }
        general.filter(any -> root.path("users").isEmpty()).ifPresent(dueTimes::add);
        LocalDateTime handedIn = time(root.path("created_at"), zone).orElseThrow(() -> missing("created_at"));
        LocalDateTime due = dueTimes.stream().max(Comparator.naturalOrder()).orElseThrow(() -> missing("due_date"));
        return course.late().get().daysOf(HandIns.delay(due, handedIn));
    }

    private static Optional<LocalDateTime> time(JsonNode field, ZoneId zone) {
        return Optional.ofNullable(field.textValue())
                .map(text -> OffsetDateTime.parse(text).atZoneSameInstant(zone).toLocalDateTime());
    }

    private static GraderFault missing(String key) {
        return new GraderFault("the course's late policy needs " + key + " in submission_metadata.json");
    }
}
