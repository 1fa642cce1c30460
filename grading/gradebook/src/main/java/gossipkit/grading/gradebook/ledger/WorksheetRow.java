package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.gradebook.platform.SubmissionStatus;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the roster says of a learner's hand-in. Only Moodle's worksheet says anything.
 *
 * @param key names the learner in the record of earlier batches
 * @param handIn the row's time, with the code of the download
 * @param recorded the hand-ins of this and earlier batches that do not contradict each other
 * @param unreadDueDate gives the header of a column that may hold a later due time, but that the kit cannot read
 */
public record WorksheetRow(
        String key,
        SubmissionStatus status,
        Optional<LocalDateTime> dueDate,
        Optional<HandIn> handIn,
        List<HandIn> recorded,
        Function<LocalDateTime, Optional<String>> unreadDueDate) {

    public static final WorksheetRow NONE = new WorksheetRow(
            "", SubmissionStatus.UNKNOWN, Optional.empty(), Optional.empty(), List.of(), _ -> Optional.empty());

    /** When the code was first handed in. */
    public Optional<LocalDateTime> time() {
        return handIn.map(now -> now.firstAmong(recorded).time());
    }

    /** The delay in the status, less the time for which the same code had been there. */
    public Optional<Duration> delay() {
        Duration earlier = handIn.map(now -> Duration.between(time().orElseThrow(), now.time()))
                .orElse(Duration.ZERO);
        return status.delay()
                .map(delay -> earlier.isZero() ? delay : delay.minus(earlier).truncatedTo(ChronoUnit.MINUTES));
    }
}
