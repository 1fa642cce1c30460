package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The learner or team that a submission belongs to. There are no members if that is not clear. */
public record Authors(List<Author> members) {

    /** {@link Rule#DUE_TIME}. Without a deadline or an extension, no work is late. */
    public DueTime dueTime(Optional<Deadline> deadline, LatePolicy late) {
        List<LocalDateTime> times = new ArrayList<>();
        Stream.concat(deadline.stream(), extensions()).forEach(due -> times.add(due.lastMinute()));
        if (!times.isEmpty()) {
            members.forEach(member -> member.row().dueDate().ifPresent(times::add));
        }
        return new DueTime(deadline, late, times.stream().max(Comparator.naturalOrder()));
    }

    public Stream<Deadline> extensions() {
        return members.stream().flatMap(member -> member.entries().extension().stream());
    }

    /** The reason for no mark, if the roster may give a member more time than that. */
    public Optional<Notice> unreadDueDate(LocalDateTime due) {
        return members.stream()
                .flatMap(member -> member.row().unreadDueDate().apply(due).stream())
                .findFirst()
                .map(header -> Notice.noMark(
                        Rule.DUE_TIME,
                        "the late days are unknown, since the roster's column \"" + header
                                + "\" may hold a later due date, which the kit cannot read",
                        Notice.SET_DAYS));
    }
}
