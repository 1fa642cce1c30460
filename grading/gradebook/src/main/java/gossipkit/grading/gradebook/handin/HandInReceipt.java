package gossipkit.grading.gradebook.handin;

import gossipkit.grading.gradebook.platform.DownloadName;
import gossipkit.grading.gradebook.platform.PlatformDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a platform's download says about when and how a submission was handed in.
 *
 * @param time the hand-in time, in the deadline's time zone
 * @param late whether the platform flags the submission as late; empty if it has no such flags
 * @param note which version was graded, for the learner's report
 * @param remedy what the instructor can do about the note; empty if only the learner need read it
 */
public record HandInReceipt(
        Optional<LocalDateTime> time, Optional<Boolean> late, Optional<String> note, Optional<String> remedy) {

    static final String REMOVE_ATTEMPTS = "to grade an earlier attempt, remove the later ones from the download";

    /** @param names of one submission's files, the latest first */
    public static HandInReceipt of(List<DownloadName> names) {
        List<LocalDateTime> times = names.stream()
                .flatMap(name -> name.attempt().time().stream())
                .distinct()
                .toList();
        Optional<LocalDateTime> last = times.stream().findFirst();
        Optional<String> note = last.filter(any -> times.size() > 1)
                .map(time ->
                        "only the last of " + times.size() + " attempts is graded, that of " + PlatformDate.text(time));
        Optional<Boolean> late = names.stream()
                .filter(name -> name.platform().flagsLateWork())
                .map(name -> name.attempt().late())
                .reduce(Boolean::logicalOr);
        return new HandInReceipt(last, late, note, Optional.of(REMOVE_ATTEMPTS));
    }

    boolean tellsLateness() {
        return time.isPresent() || late.isPresent();
    }

    public static HandInReceipt undated(String note) {
        return new HandInReceipt(
                Optional.empty(), Optional.empty(), Optional.of(note), Optional.of(HandInTracker.ENTER_DAYS));
    }

    HandInReceipt backdated(LocalDateTime first) {
        String reason = "; the attempt of " + PlatformDate.text(first) + " has the same code, so that time counts";
        return new HandInReceipt(Optional.of(first), late, note.map(graded -> graded + reason), remedy);
    }

    /** {@code countedLateness} says how many late days count. Typed days are late days that the instructor entered. */
    List<Notice> notices(Optional<String> countedLateness, boolean hasTypedDays) {
        List<Notice> all = new ArrayList<>();
        if (late.orElse(false)) {
            all.add(Notice.late("late" + countedLateness.orElse(", which costs nothing without days in --adjust")));
        }
        if (note.isPresent() && remedy.isPresent() && (time.isPresent() || !hasTypedDays)) {
            all.add(new Notice(Notice.Kind.VERSION, note.get(), remedy.get()));
        }
        return all;
    }
}
