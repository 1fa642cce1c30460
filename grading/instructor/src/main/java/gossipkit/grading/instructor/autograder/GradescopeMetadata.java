package gossipkit.grading.instructor.autograder;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.platform.MarkCoverage;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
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
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads Gradescope's {@code submission_metadata.json}, to scale an upload's mark and count its late days. */
record GradescopeMetadata(JsonNode root) {

    private static final int DECIMALS = 6;

    /** A missing file counts as empty, as in a trial outside Gradescope. Only a late policy needs the file. */
    static GradescopeMetadata read(Path file) {
        try {
            return new GradescopeMetadata(Json.MAPPER.readTree(Files.exists(file) ? Files.readString(file) : "{}"));
        } catch (IOException | JacksonException e) {
            throw new GraderFault(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Converts a mark to the assignment's points on Gradescope, not counting manually graded questions. */
    double scale(Points mark, MarkCoverage coverage) {
        if (coverage.points() == 0) {
            return 0;
        }
        JsonNode stated = root.at("/assignment/total_points");
        BigDecimal total = number("total_points", stated.isContainer() ? stated.toString() : stated.asString("100"));
        // coverage.points() is the percentage of the mark that is graded here. By default it scales the total.
        BigDecimal byCourse =
                coverage.terms().autograderPoints().orElse(total.multiply(BigDecimal.valueOf(coverage.points(), 2)));
        BigDecimal pointsMax = autograderWeight()
                .or(() ->
                        Optional.of(total).filter(any -> root.path("assignment").hasNonNull("total_points")))
                .map(byCourse::min)
                .orElse(byCourse);
        return pointsMax
                .multiply(BigDecimal.valueOf(mark.tenths(), 1))
                .divide(BigDecimal.valueOf(coverage.points()), DECIMALS, RoundingMode.HALF_UP)
                .doubleValue();
    }

    /** Gradescope does not document the outline of questions, so it may be missing. */
    private Optional<BigDecimal> autograderWeight() {
        for (JsonNode question : root.at("/assignment/outline")) {
            if (question.path("type").asString("").equals("ProgrammingQuestion") && question.hasNonNull("weight")) {
                return Optional.of(
                        number("the autograder's weight", question.get("weight").asString("")));
            }
        }
        return Optional.empty();
    }

    private static BigDecimal number(String name, String text) {
        if (!text.matches("\\d+(\\.\\d+)?")) {
            throw new GraderFault(name + " in submission_metadata.json is no number: " + text);
        }
        return new BigDecimal(text);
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
        Optional<LocalDateTime> assignmentDue = time(root.at("/assignment/due_date"), zone);
        for (JsonNode user : root.path("users")) {
            time(user.at("/assignment/due_date"), zone).or(() -> assignmentDue).ifPresent(dueTimes::add);
        }
        assignmentDue.filter(any -> root.path("users").isEmpty()).ifPresent(dueTimes::add);
        LocalDateTime handedIn = time(root.path("created_at"), zone).orElseThrow(() -> missing("created_at"));
        LocalDateTime due = dueTimes.stream().max(Comparator.naturalOrder()).orElseThrow(() -> missing("due_date"));
        return course.late().get().daysBetween(due, handedIn);
    }

    private static Optional<LocalDateTime> time(JsonNode field, ZoneId zone) {
        return Optional.ofNullable(field.stringValue(null))
                .map(text -> OffsetDateTime.parse(text).atZoneSameInstant(zone).toLocalDateTime());
    }

    private static GraderFault missing(String key) {
        return new GraderFault("the course's late policy needs " + key + " in submission_metadata.json");
    }
}
