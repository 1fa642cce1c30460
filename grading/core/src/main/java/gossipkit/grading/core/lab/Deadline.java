package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.UsageError;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When work is due, by the clock of the course.
 *
 * @param time empty if the whole day counts
 * @param zone as the instructor wrote it; empty if there is none
 */
public record Deadline(LocalDate day, Optional<LocalTime> time, String zone) {

    /** A day, a time, and a time zone such as {@code CET}, {@code +01:00} or {@code Europe/Paris}. */
    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[ T](\\d?\\d:\\d\\d)(:\\d\\d)?( ?[A-Za-z+-][\\w/:+-]{0,40})?)?");

    /** @param wrong makes the error from its cause */
    public static Deadline parse(String text, Function<String, UsageError> wrong) {
        Matcher parts = TIME.matcher(text.strip().replaceAll("\\h+", " "));
        if (!parts.matches()) {
            throw wrong.apply("must look like 2027-03-01 or 2027-03-01 23:59, which is the 1st of March");
        }
        String seconds = Objects.toString(parts.group(3), "");
        String zone = Objects.toString(parts.group(4), "").strip();
        try {
            return new Deadline(
                    LocalDate.parse(parts.group(1)),
                    Optional.ofNullable(parts.group(2))
                            .map(time -> LocalTime.parse(time.replaceFirst("^\\d:", "0$0") + seconds)),
                    zone.equals("Z") ? "UTC" : zone);
        } catch (DateTimeException e) {
            throw wrong.apply("is not a day or a time that exists: " + parts.group());
        }
    }

    /** The last minute that is on time. */
    public LocalDateTime lastMinute() {
        return day.atTime(time.orElse(LocalTime.MAX)).truncatedTo(ChronoUnit.MINUTES);
    }

    @Override
    public String toString() {
        return (day + time.map(clock -> " " + clock).orElse("") + " " + zone).strip();
    }
}
