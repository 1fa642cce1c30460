package gossipkit.grading.instructor.batch;

import java.time.Duration;
import java.util.Locale;

/**
 * How far a batch is.
 *
 * @param done how many submissions have their reports
 * @param total of how many
 * @param before how many of those needed no worker
 * @param ungraded how many have a verdict, but no grade
 */
public record BatchProgress(int done, int total, int before, int ungraded) {

    private static final double SECONDS_PER_MINUTE = 60;

    /** What is done after that time, how fast it goes, and how long it will take. */
    public String text(Duration elapsed) {
        String text = done + " of " + total;
        double minutes = elapsed.toMillis() / (1_000 * SECONDS_PER_MINUTE);
        if (done > before && minutes > 0) {
            double rate = (done - before) / minutes;
            double left = (total - done) / rate;
            text += String.format(Locale.ROOT, ", %.1f a minute, %s left", rate, clock(left * SECONDS_PER_MINUTE));
        }
        return ungraded == 0 ? text : text + ", " + ungraded + " without a grade";
    }

    private static String clock(double seconds) {
        Duration left = Duration.ofSeconds(Math.round(seconds));
        return left.toHours() > 0
                ? String.format(Locale.ROOT, "%d:%02d:%02d", left.toHours(), left.toMinutesPart(), left.toSecondsPart())
                : String.format(Locale.ROOT, "%d:%02d", left.toMinutes(), left.toSecondsPart());
    }
}
