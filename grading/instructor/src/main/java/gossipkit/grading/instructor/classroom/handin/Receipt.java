package gossipkit.grading.instructor.classroom.handin;

import gossipkit.grading.instructor.classroom.platform.DownloadName;
import gossipkit.grading.instructor.classroom.platform.PlatformDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a download or a repository tells of how a submission was handed in.
 *
 * @param time by the clock of the deadline's time zone
 * @param late whether the platform says so
 * @param note which version was graded, for the learner's report
 * @param doubtful whether the instructor should read the note too
 */
public record Receipt(Optional<LocalDateTime> time, boolean late, Optional<String> note, boolean doubtful) {

    /** @param names of one submission's files, the latest first */
    public static Receipt of(List<DownloadName> names) {
        List<LocalDateTime> times = names.stream()
                .flatMap(name -> name.attempt().time().stream())
                .distinct()
                .toList();
        Optional<LocalDateTime> last = times.stream().findFirst();
        Optional<String> note = last.filter(any -> times.size() > 1)
                .map(time ->
                        "only the last of " + times.size() + " attempts is graded, that of " + PlatformDate.text(time));
        return new Receipt(last, names.stream().anyMatch(name -> name.attempt().late()), note, true);
    }

    /** For a submission whose time is unknown, with the reason. */
    public static Receipt undated(String note) {
        return new Receipt(Optional.empty(), false, Optional.of(note), true);
    }

    Receipt backdated(LocalDateTime first) {
        String reason = "; the attempt of " + PlatformDate.text(first) + " has the same code, so that time counts";
        return new Receipt(Optional.of(first), late, note.map(graded -> graded + reason), doubtful);
    }

    List<Notice> notices(Optional<String> counted) {
        List<Notice> all = new ArrayList<>();
        if (late) {
            all.add(new Notice(
                    Notice.Kind.LATE, "late" + counted.orElse(", which costs nothing without days in --adjust")));
        }
        note.filter(any -> doubtful).ifPresent(text -> all.add(new Notice(Notice.Kind.VERSION, text)));
        return all;
    }
}
